import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { Uplink } from "../../../../src/hosting/sandboxes/gateway/uplink";
import type { Sandbox } from "../../../../src/hosting/sandboxes/pool/sandbox";
import { Lifetime } from "../../../../src/shared/async/lifetime";
import { makeSources, MockAgent } from "./internet/mock-agent";

afterEach(() => void vi.useRealTimers());

function holdFor({ link }: MockAgent) {
    const lifetime = new Lifetime();
    onTestFinished(() => lifetime.end());
    const open = async () => ({ link: { unframed: async () => link, close: () => link.destroy() } });
    const sandbox = { lifetime, open, container: { name: "sandbox-0" } } as unknown as Sandbox;
    return new Uplink(sandbox, makeSources(), () => undefined).hold(new AbortController().signal);
}

test("a page waits until the gateway answers the sandbox's requests, so that its first download works", async () => {
    const agent = new MockAgent(new Map());
    await holdFor(agent);
    expect((await agent.fetch(new Request("https://registry-1.docker.io/v2/"))).status).toBe(401);
});

test("a page gets its sandbox although the student has stopped the agent for the internet", async () => {
    vi.useFakeTimers();
    const agent = new MockAgent(new Map());
    agent.send = () => undefined;
    const held = vi.fn();
    void holdFor(agent).then(held);
    await vi.advanceTimersByTimeAsync(9_000);
    expect(held).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(1_000);
    expect(held).toHaveBeenCalled();
});
