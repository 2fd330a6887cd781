import { expect, test } from "vitest";
import { encodeText } from "../../../../../src/shared/bytes/bytes";
import {
    pageMemoryOf,
    readPageMemory,
    writePageMemory,
    type PageMemory,
} from "../../../../../src/web/app/checkpoints/page-memory";
import { FakePoints } from "../../../machine/emulator/fake-checkpoints";

const memory: PageMemory = {
    key: "me",
    since: 5,
    gaps: [{ from: 6, to: 7 }],
    at: 8,
    engine: {
        progress: {
            lesson: "images/flask",
            version: 1,
            passed: { write: { at: 5, attempts: 1 } },
            hintsShown: {},
            solutionShown: {},
            answers: {},
        },
        commands: [{ command: "docker ps", code: 0, at: 6, terminal: 1 }],
    },
    files: new Map([
        ["app.py", encodeText("print('ä')\n")],
        ["logo.png", Uint8Array.of(0x89, 0x50, 0xff, 0)],
        ["with-mark.txt", Uint8Array.of(0xef, 0xbb, 0xbf, 0x61)],
    ]),
    terminals: [
        {
            number: 2,
            active: true,
            screen: "\x1b[31mred",
            shell: { nonce: "n", seen: 9, state: { kind: "prompt" }, started: false, endsAreSigned: true },
        },
        { number: 3, active: false, screen: "" },
    ],
};

test("everything comes back as it was, files byte by byte", () => {
    expect(readPageMemory(writePageMemory(memory))).toEqual(memory);
});

test("a large workspace is left to the machine", () => {
    const files = new Map([["big", new Uint8Array(5 << 20)]]);
    expect(readPageMemory(writePageMemory({ ...memory, files }))?.files).toBeUndefined();
});

test("damaged text and another version's are nothing", () => {
    const text = writePageMemory(memory);
    for (const wrong of ["", text.slice(0, -9), text.replace('"version":1', '"version":2'), '{"version":1}'])
        expect(readPageMemory(wrong)).toBeUndefined();
});

test.each([
    ["newer", '{"version":2}'],
    ["damaged", '{"version":1}'],
])("a checkpoint whose text is %s is reported, and outlasts the next save", async (why, text) => {
    const points = new FakePoints();
    const label = { lesson: "a/b", step: "one", reason: "latest" } as const;
    const point = points.add(label, text);
    const reported: string[] = [];
    const open = async () => points;
    expect(await pageMemoryOf(point, open, ({ code }) => void reported.push(code))).toBeUndefined();
    const next = points.add(label, writePageMemory(memory));
    expect(await pageMemoryOf(next, open, ({ code }) => void reported.push(code))).toEqual(memory);
    expect(reported).toEqual([`point.page-${why}`]);
    expect((await points.list()).map(({ id }) => id)).toEqual([next.id, point.id]);
});
