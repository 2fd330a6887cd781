/** What must hold under both versions of cgroups. Each load is finite, so a cap that fails does not harm the host. */
import { expect } from "vitest";
import { Loads } from "../../src/sandbox/inspector/loads";
import type { connectStudent } from "./student";

type Student = Awaited<ReturnType<typeof connectStudent>>;

export const SMALL = "--sandbox-memory 512 --sandbox-processes 512 --sandbox-disk 200 --sandbox-cpus 1.5";

export async function expectDelegation({ sh, agent }: Student) {
    const id = await sh(
        "docker run -d --name ticks -v /tmp:/tmp busybox sh -c 'while :; do echo >>/tmp/ticks; sleep 0.1; done'",
    );
    await sh(
        "until [ -s /tmp/ticks ]; do sleep 0.1; done; docker pause ticks; rm /tmp/ticks; sleep 1; [ ! -e /tmp/ticks ]",
    );
    await sh("docker unpause ticks; until [ -s /tmp/ticks ]; do sleep 0.1; done");
    expect(await sh("docker top ticks")).toContain("while");
    const loads = new Loads(agent.files);
    await loads.read([id], new AbortController().signal);
    expect(loads.all.get(id)?.memory).toBeGreaterThan(0);
    expect(await sh("docker run --rm -m 20m busybox dd if=/dev/zero of=/dev/null bs=100M count=1 || echo $?")).toMatch(
        /137$/,
    );
    await sh(
        "docker run --rm --init --read-only -v /workspace:/w:ro -v data:/d:ro -v /run/docker.sock:/s:ro busybox true",
    );
    await sh("docker run --rm --privileged busybox true; docker pause ticks");
}

/** For a sandbox with the `SMALL` limits. It is left without disk space, and its terminals without processes. */
export async function exhaust({ sh }: Student) {
    const raised =
        await sh(`for file in /sys/fs/cgroup/{,pids/}pids.max /sys/fs/cgroup/{memory.max,memory/memory.limit_in_bytes}; do
        [ ! -e $file ] || { { cat $file >$file; } 2>/dev/null && echo writable || cat $file; }; done`);
    expect(raised).toBe(`512\n${512 << 20}`);
    expect(await sh("dd if=/dev/zero of=/dev/null bs=700M count=1 || echo $?")).toMatch(/137$/);
    expect(await sh("head -c 300M /dev/zero >/workspace/large || :")).toContain("No space left");
    const forks = "for i in $(seq 600); do sleep 1000 >/dev/null 2>&1 & done";
    expect(await sh(`sh -c '${forks}' || :`)).toContain("Cannot fork");
}
