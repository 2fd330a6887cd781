/** A root file system with other people's tests, for one word size, that runs both here and in the guest. */
import { execFile } from "node:child_process";
import { createReadStream } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { promisify } from "node:util";
import { SUITE } from "../../../src/image/builder/pins/debian";
import { ensureGo } from "../../../src/image/builder/stage-runner/go-toolchain";
import type { Agent } from "../../../src/machine/agent/agent";
import type { Bytes } from "../../../src/shared/bytes/bytes";

const run = promisify(execFile);

export interface Architecture {
    debian: "i386" | "amd64";
    go: "386" | "amd64";
}

const PACKAGES =
    "base-files,coreutils,dash,gdb-minimal,libpython3.13-testsuite,openssl,openssl-provider-fips,python3,strace,stress-ng,util-linux";

/** Half of the root's size. Only stress-ng's GPU stressor would load the libraries. */
const UNUSED = ["libLLVM*", "libgallium*", "libz3*", "usr/share/doc", "usr/share/locale", "usr/share/man"];

export const GO_PACKAGES = [
    "crypto/sha1",
    "crypto/sha256",
    "hash/crc32",
    "math",
    "math/big",
    "math/bits",
    "sort",
    "strconv",
    "sync/atomic",
];

const GUEST_ROOT = "/var/tmp/root";

/** Go's tests are in /go, as NAME.test. */
export async function makeRoot(folder: string, architecture: Architecture): Promise<string> {
    const root = join(folder, "root");
    await run("mmdebstrap", [
        "--variant=extract",
        `--architectures=${architecture.debian}`,
        `--include=${PACKAGES}`,
        SUITE,
        root,
    ]);
    const go = await ensureGo({ log: join(folder, "go.log") });
    const env = { ...process.env, GOARCH: architecture.go, CGO_ENABLED: "0" };
    await run(go, ["test", "-c", "-vet=off", "-o", join(root, "go/"), ...GO_PACKAGES], { env, cwd: folder });
    return root;
}

export async function copyToGuest(root: string, agent: Agent): Promise<void> {
    const archive = `${root}.tar`;
    await run("tar", [...UNUSED.map(pattern => `--exclude=${pattern}`), "-C", root, "-cf", archive, "."]);
    const tar = await agent.spawn(["sh", "-ec", `mkdir -p ${GUEST_ROOT}; tar -C ${GUEST_ROOT} -xf - 2>&1`]);
    const output = new Response(tar.stdout).text();
    await (Readable.toWeb(createReadStream(archive)) as ReadableStream<Bytes>).pipeTo(tar.stdin);
    if ((await tar.exit) !== 0) throw new Error(`tar failed in the guest: ${await output}`);
}

/** Prints both streams and then the status. The mounts end with the command. */
const inRoot = (root: string, script: string): string[] => [
    ...["unshare", "--mount", "sh", "-ec"],
    `mount -t proc proc "$0/proc"; mount --rbind /dev "$0/dev"
    chroot "$0" env -i PATH=/usr/bin HOME=/tmp sh -c "cd /tmp; $1" 2>&1 </dev/null && echo "status 0" || echo "status $?"`,
    ...[root, script],
];

export async function runNatively(root: string, script: string): Promise<string> {
    const [program, ...argv] = inRoot(root, script);
    return (await run(program!, argv, { maxBuffer: Infinity })).stdout;
}

export async function runInGuest(agent: Agent, script: string): Promise<string> {
    const { stdout, stderr } = await agent.exec(inRoot(GUEST_ROOT, script));
    return stdout + stderr;
}
