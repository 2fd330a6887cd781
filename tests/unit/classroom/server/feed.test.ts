/** What the board's feed transfers. */
import { expect, test } from "vitest";
import { applyMessage, type Board, type FeedMessage, type Revisions } from "../../../../src/classroom/api/feed";
import { CLASS_HEADER } from "../../../../src/classroom/api/routes";
import { PORTS as lesson } from "../../../class/small-site";
import { join, progressIn, type Joined } from "../../../class/students";
import { openClass, START, type TestClass } from "./test-class";

type Snapshot = Extract<FeedMessage, { kind: "snapshot" }>;

const pass = ({ client }: Joined, passed: Record<string, number>) =>
    client.call("save", { lesson, progress: { progress: progressIn(lesson, passed), base: null } });

const resultsOf = (board: Board) => board.results.toSorted((one, other) => one.student - other.student);

test.each([
    ["gzip, deflate", "gzip"],
    ["identity", null],
])("a client that accepts %s gets each line at once", async (accepted, encoding) => {
    const room = await openClass();
    const response = await fetch(`${room.url}class/board/feed`, {
        method: "POST",
        body: "{}",
        headers: {
            "content-type": "application/json",
            "accept-encoding": accepted,
            [CLASS_HEADER]: room.id,
            authorization: `Bearer ${room.secret}`,
        },
    });
    expect(response.headers.get("content-encoding")).toBe(encoding);
    await join(room, "Ada");
    let text = "";
    for await (const piece of response.body!.pipeThrough(new TextDecoderStream())) {
        text += piece;
        if (text.includes("Ada")) break;
    }
    expect(text).toMatch(/^\{"kind":"snapshot".*Ada/s);
});

async function snapshotFor({ instructor }: TestClass, revisions?: Revisions): Promise<Snapshot> {
    const following = new AbortController();
    return new Promise<Snapshot>((resolve, reject) => {
        instructor.follow(([first]) => resolve(first as Snapshot), following.signal, revisions).catch(reject);
    }).finally(() => following.abort());
}

test("a board that reconnects gets only the results that have changed, also after a restart", async () => {
    const room = await openClass();
    const [ada, ben, cy] = [await join(room, "Ada"), await join(room, "Ben"), await join(room, "Cy")];
    for (const [index, one] of [ada, ben, cy].entries()) await pass(one, { port: START + index });
    const first = await snapshotFor(room);
    await pass(ada, { port: START, stop: START + 9 });
    await room.instructor.call("board/delete-student", { student: cy.view.student });

    const restarted = await room.restart();
    const second = await snapshotFor(restarted, first.revisions);
    expect(second.board.results).toMatchObject([{ student: ada.view.student, earned: 3 }]);
    expect(resultsOf(applyMessage(first.board, second))).toEqual(resultsOf(await restarted.snapshot()));
    expect(second.unchanged).toEqual([ben.view.student]);
});
