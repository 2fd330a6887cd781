import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { DrydockError } from "../../../../../src/shared/errors";
import type { FeedMessage } from "../../../../../src/classroom/api/feed";
import { LiveBoard, type BoardClient } from "../../../../../src/web/ui/board/model/live-board";
import { boardOf, NOW, student } from "./boards";

beforeEach(() => void vi.useFakeTimers({ now: NOW }));
afterEach(() => void vi.useRealTimers());

async function follow() {
    const feeds: { send(messages: FeedMessage[]): void; fail(code: string): void }[] = [];
    const client: Pick<BoardClient, "follow"> = {
        follow: send =>
            new Promise((_, reject) => feeds.push({ send, fail: code => reject(new DrydockError(code, "", "")) })),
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

test("a revoked link clears the board, and is not tried again", async () => {
    const { feeds, seen } = await follow();
    feeds[0]!.fail("class.signed-out");
    await vi.advanceTimersByTimeAsync(60_000);
    expect([seen(), feeds.length]).toEqual([["refused", undefined], 1]);
});
