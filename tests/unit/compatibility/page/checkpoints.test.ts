/** What the page of release 318b8ed stored with its checkpoints. */
import { afterEach, describe, expect, test, vi } from "vitest";
import { lastPoint } from "../../../../src/web/app/checkpoints/last-checkpoint";
import { readPageMemory } from "../../../../src/web/app/checkpoints/page-memory";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { saved, stored } from "../checkpoints-fixture";

const { latest } = saved;

afterEach(() => void vi.unstubAllGlobals());

describe("checkpoints of 318b8ed", () => {
    test("are found by their lesson's note", async () => {
        const { store } = await stored();
        const setItem = vi.fn();
        vi.stubGlobal("localStorage", { getItem: (key: string) => saved.localStorage[key] ?? null, setItem });
        expect(await lastPoint("a/b", async () => store)).toMatchObject({ id: latest.id });
        expect(setItem).not.toHaveBeenCalled();
    });

    test("have their progress, files and terminals", async () => {
        const { store } = await stored();
        expect(readPageMemory(await store.page(latest.id))).toMatchObject({
            key: "00ff",
            gaps: [{ from: 2000, to: 3000 }],
            engine: {
                progress: { lesson: "a/b", passed: { one: { at: 3600 } } },
                commands: [{ command: "docker run -d busybox sleep 1000", code: 0 }],
            },
            files: new Map([
                ["app.py", encodeText("print('hi')\n")],
                ["logo.png", Uint8Array.of(0x89, 0x50, 0xff, 0)],
            ]),
            terminals: [{ number: 1, screen: "$ ", shell: { nonce: "n", state: { kind: "prompt" } } }],
        });
    });
});
