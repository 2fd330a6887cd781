import { describe, expect, test, vi } from "vitest";
import { randomToken } from "../../../../src/classroom/api/codes";
import { LIMITS } from "../../../../src/classroom/api/limits";
import { classAccessAt } from "../../../../src/classroom/server/remote-access";
import type { Access, SandboxOverview, SandboxService } from "../../../../src/hosting/sandboxes/service";
import { join, resume } from "../../../class/students";
import { openClass, START } from "./test-class";

async function withSandboxes() {
    const overview: SandboxOverview = { claimed: [], waiting: [], ready: 1, max: 3 };
    let access!: Access;
    const service = {
        serve: (options, given) => ((access = given), options),
        overview: () => overview,
        restart: vi.fn(async (owner: string) => overview.claimed.some(one => one.owner === owner)),
        close: async () => undefined,
    } satisfies SandboxService;
    const room = await openClass({ sandboxes: service });
    const ada = await join(room, "Ada");
    const owner = (await access.ownerOf(ada.token))!;
    overview.claimed.push({ owner, name: "drydock-0", since: START });
    return { room, access, service, overview, ada, owner };
}

describe("a class with sandboxes", () => {
    test("only a signed-in student owns a sandbox, the same at every gateway and on every computer", async () => {
        const { room, access, ada, owner } = await withSandboxes();
        const second = await resume(room, ada.personalCode);
        await ada.client.call("sign-out", {});
        for (const gateway of [access, classAccessAt(room.url.slice(0, -1))]) {
            expect(await gateway.ownerOf(second.token)).toBe(owner);
            for (const wrong of ["", "a\nb", randomToken(), ada.token, ada.personalCode, room.secret, owner])
                expect(await gateway.ownerOf(wrong)).toBeUndefined();
        }
    });

    test("no later student and no other class gets an owner's id", async () => {
        const [{ room, access, owner }, other] = [await withSandboxes(), await withSandboxes()];
        await room.instructor.call("board/delete-student", { student: 1 });
        const next = await access.ownerOf((await join(room, "Ada")).token);
        expect(new Set([owner, next, other.owner, undefined]).size).toBe(4);
    });

    test("the board lists them by student, and restarts one", async () => {
        const { room, access, service, overview, owner } = await withSandboxes();
        overview.waiting.push("of another class", (await access.ownerOf((await join(room, "Bo")).token))!);
        expect((await room.snapshot()).settings.sandboxes).toEqual({
            claimed: [{ student: 1, name: "drydock-0", since: START }],
            waiting: [null, 2],
            ready: 1,
            max: 3,
            problem: null,
        });
        const restart = (student: number) => room.instructor.call("board/restart-sandbox", { student });
        await restart(1);
        expect(service.restart.mock.calls).toEqual([[owner]]);
        for (const student of [2, 3]) await expect(restart(student)).rejects.toMatchObject({ code: "class.not-found" });
    });

    test.each(["board/reset-code", "board/delete-student"] as const)(
        "%s ends the student's sandbox, and succeeds if the engine is away",
        async route => {
            const { room, access, service, ada, owner } = await withSandboxes();
            service.restart.mockRejectedValue(new Error("No engine."));
            await room.instructor.call(route, { student: 1 });
            expect(service.restart.mock.calls).toEqual([[owner]]);
            expect(await access.ownerOf(ada.token)).toBeUndefined();
            expect(room.told.join()).toContain("No engine.");
        },
    );
});

describe("a further gateway", () => {
    test("asks once for many connections, and takes neither a rate limit nor an outage for a sign-out", async () => {
        const { room, ada, owner } = await withSandboxes();
        const gateway = classAccessAt(room.url);
        const many = Array.from({ length: 2 * LIMITS.requestBurst }, () => gateway.ownerOf(ada.token));
        expect(new Set(await Promise.all(many))).toEqual(new Set([owner]));
        for (let used = 1; used < LIMITS.requestBurst; used++) await gateway.ownerOf(ada.token);
        await expect(gateway.ownerOf(ada.token)).rejects.toMatchObject({ code: "class.too-fast" });
        await room.close();
        await expect(gateway.ownerOf(ada.token)).rejects.toMatchObject({ code: "class.unreachable" });
    });

    test("follows another class at the same address", async () => {
        const { room, ada } = await withSandboxes();
        const gateway = classAccessAt(room.url);
        await gateway.ownerOf(ada.token);
        await room.close();
        const next = await openClass({ server: { port: Number(new URL(room.url).port) } });
        await expect.poll(() => gateway.ownerOf(ada.token)).toBeUndefined();
        expect(await gateway.ownerOf((await join(next, "Bo")).token)).toContain(next.id);
    });
});
