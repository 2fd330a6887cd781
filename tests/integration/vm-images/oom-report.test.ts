/** The runtime tells the engine of an OOM kill that containerd's shim has missed. */
// @debian gcc libc6-dev
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { NativeRuntime } from "./native-runtime";

const SHIM = { GRPC_ADDRESS: "/run/c.sock", NAMESPACE: "moby" };

let runtime: NativeRuntime;

beforeAll(() => {
    runtime = new NativeRuntime();
});
afterAll(() => runtime.remove());

function write(path: string, text: string) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
}

/** Deletes a container that has exited. `kills` is null without the memory controller. */
function remove({ kills = 1 as number | null, known = false, byRunc = false, env = SHIM as Record<string, string> }) {
    const bundle = runtime.bundle();
    const id = basename(bundle).padEnd(64, "0");
    const cgroupsPath = `/a-parent/${id}`;
    write(join(bundle, "config.json"), JSON.stringify({ linux: { resources: {}, cgroupsPath } }));
    write(join(runtime.containers, id, "config.v2.json"), JSON.stringify({ State: { OOMKilled: known } }));
    if (kills !== null)
        write(
            join(runtime.cgroups, cgroupsPath, "memory.events"),
            `max 9\noom 1\noom_kill ${kills}\noom_group_kill 0\n`,
        );
    if (byRunc) write(join(runtime.runcRoot, id, "state.json"), "{}");
    const argv = ["--log", join(bundle, "log.json"), "delete", id];
    return { id, call: argv.join(" "), ...runtime.call("runtime", argv, { env }) };
}

test.each(["crun", "runc"])("a missed kill is published before %s deletes the container", program => {
    const { id, call, stdout, status } = remove({ byRunc: program === "runc" });
    expect(stdout).toBe(
        "containerd --address /run/c.sock publish --namespace moby --topic /tasks/oom\n" +
            `\x0a\x19containerd.events.TaskOOM\x12\x42\x0a\x40${id}\n${program} ${call}`,
    );
    expect(status).toBe(7);
});

test.each([
    ["nothing was killed", { kills: 0 }],
    ["the engine knows of the kill", { known: true }],
    ["there is no memory controller", { kills: null }],
    ["the caller is not the shim", { env: {} }],
])("nothing is published when %s", (_, container) => {
    const { call, stdout } = remove(container);
    expect(stdout).toBe(`crun ${call}`);
});
