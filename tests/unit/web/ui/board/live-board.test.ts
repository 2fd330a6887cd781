import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { DrydockError } from "../../../../../src/shared/errors";
import type { FeedMessage, Revisions } from "../../../../../src/classroom/api/feed";
import { LiveBoard, type BoardClient } from "../../../../../src/web/ui/board/model/live-board";
import { boardOf, NOW, passed, result, student } from "./boards";

beforeEach(() => void vi.useFakeTimers({ now: NOW }));
afterEach(() => void vi.useRealTimers());

async function follow() {
    const feeds: {
        send(messages: FeedMessage[]): void;
        fail(code: string): void;
        revisions?: Revisions | undefined;
    }[] = [];
    const client: Pick<BoardClient, "follow"> = {
        follow: (send, _signal, revisions) =>
            new Promise((_, reject) =>
                feeds.push({ send, revisions, fail: code => reject(new DrydockError(code, "", "")) }),
            ),
    };
    const live = new LiveBoard(async () => client as BoardClient);
    void live.follow(new AbortController().signal);
    await vi.advanceTimersByTimeAsync(0);
    feeds[0]!.send([
        { kind: "snapshot", board: boardOf([student(1, "Ada")]), now: NOW + 5_000 },
        { kind: "student", student: student(2, "Ben") },
    ]);
    const seen = () => [live.state.connection.kind, live.state.board?.students.map(({ name }) => name)];
    return { live, feeds, seen };
}

test("the board keeps what it knew while the server is away, and takes the next snapshot", async () => {
    const { live, feeds, seen } = await follow();
    expect([seen(), live.state.skew]).toEqual([["live", ["Ada", "Ben"]], 5_000]);
    for (let attempt = 0; attempt < 10; attempt++) {
        feeds[attempt]!.fail("class.unreachable");
        await vi.advanceTimersByTimeAsync(4_000);
        expect(seen()).toEqual(["lost", ["Ada", "Ben"]]);
    }
    feeds[10]!.send([{ kind: "snapshot", board: boardOf([student(2, "Ben")]), now: NOW }]);
    expect(seen()).toEqual(["live", ["Ben"]]);
});

test("a reconnection names only the revisions that the board still has, and keeps those results", async () => {
    const { live, feeds } = await follow();
    const students = [student(1, "Ada"), student(2, "Ben")];
    const [before, after, bens] = [result(1, {}), result(1, { port: passed() }), result(2, {})];
    feeds[0]!.send([
        {
            kind: "snapshot",
            board: boardOf(students, [before, bens]),
            revisions: [
                [1, "a"],
                [2, "b"],
            ],
            now: NOW,
        },
        { kind: "result", result: after },
    ]);
    feeds[0]!.fail("class.unreachable");
    await vi.advanceTimersByTimeAsync(4_000);
    expect(feeds[1]!.revisions).toEqual([[2, "b"]]);
    feeds[1]!.send([{ kind: "snapshot", board: boardOf(students, [before]), unchanged: [2], now: NOW }]);
    expect(live.state.board?.results).toEqual([bens, before]);
});

test("a revoked link clears the board, and is not tried again", async () => {
    const { feeds, seen } = await follow();
    feeds[0]!.fail("class.signed-out");
    await vi.advanceTimersByTimeAsync(60_000);
    expect([seen(), feeds.length]).toEqual([["refused", undefined], 1]);
});
