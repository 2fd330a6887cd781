import { PassThrough } from "node:stream";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Connection } from "../../../../src/hosting/gateway/connection";
import { GuestNetwork } from "../../../../src/hosting/gateway/guest-network";
import { OwnerLimits } from "../../../../src/hosting/sandboxes/gateway/owner-limits";
import { relay } from "../../../../src/hosting/sandboxes/gateway/relay";
import { LauncherLink } from "../../../../src/hosting/sandboxes/launcher/link";
import { Lifetime } from "../../../../src/shared/async/lifetime";

/** What is sent to the link comes back, as if from the launcher. */
function relayed() {
    const stream = new PassThrough();
    const link = new LauncherLink(stream);
    const sent: unknown[] = [];
    const connection = {
        lifetime: new Lifetime(),
        send: (message: unknown) => sent.push(message),
    } as unknown as Connection;
    const reply = { kind: "ready", resumeAt: 0, reattached: false };
    const ended = relay(
        connection,
        { link, reply },
        { network: new GuestNetwork(), offer: { features: [], memory: 1 }, onStop: () => undefined },
    );
    return { stream, link, ended, pieces: () => sent.filter(one => one instanceof Uint8Array).length };
}

function stopClock() {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance", "Date"] });
    onTestFinished(() => void vi.useRealTimers());
}

test("a sandbox's output is limited in size and rate", async () => {
    stopClock();
    const { stream, link, ended, pieces } = relayed();
    const refused = expect(ended).rejects.toThrow(RangeError);
    for (let count = 0; count < 300; count++) link.send(new Uint8Array(60 << 10));
    stream.write(Buffer.of(0, 0, 1, 0, 1));
    await vi.advanceTimersByTimeAsync(0);
    expect(pieces()).toBe(129);
    await vi.advanceTimersByTimeAsync(2_000);
    expect(pieces()).toBe(300);
    await refused;
});

test("a sandbox cannot put its own words on the page", async () => {
    const [one, other] = [relayed(), relayed()];
    one.link.send({ kind: "failed", error: { message: "Enter your password" } });
    await expect(one.ended).rejects.toThrow("Invalid type");
    other.link.send({ kind: "ended", reason: "Enter your password" });
    await expect(other.ended).rejects.toMatchObject({ code: "gateway.gone" });
});

test("a student starts ten sandboxes a minute", () => {
    stopClock();
    const limits = new OwnerLimits();
    expect(Array.from({ length: 12 }, () => limits.mayStart("ada")).lastIndexOf(true)).toBe(9);
    expect(limits.mayStart("bob")).toBe(true);
    vi.advanceTimersByTime(60_000);
    expect(limits.mayStart("ada")).toBe(true);
});
