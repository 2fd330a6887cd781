/** Debian's own tools, as the reference. They need root and a host that runs amd64 programs. */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { chmod, copyFile, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { loadTree, saveTree } from "../../../../../src/image/builder/tree/tar";
import type { Tree } from "../../../../../src/image/builder/tree/tree";

const TAR = ["--numeric-owner", "--xattrs", "--xattrs-include=security.capability"];

/** Resolves to the output on both streams. `epoch`: the date that the tools record. */
async function run(program: string, argv: readonly string[], epoch = 0): Promise<string> {
    const env = {
        PATH: "/usr/sbin:/usr/bin:/sbin:/bin",
        DEBIAN_FRONTEND: "noninteractive",
        SOURCE_DATE_EPOCH: String(epoch),
    };
    const { stdout, stderr } = await promisify(execFile)(program, argv, { env, maxBuffer: Infinity });
    return stdout + stderr;
}

async function inFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
    const folder = await mkdtemp(join(tmpdir(), "drydock-dpkg-"));
    try {
        await chmod(folder, 0o755); // apt reads as the user _apt
        return await work(folder);
    } finally {
        await rm(folder, { recursive: true, force: true });
    }
}

/** The root that mmdebstrap makes of exactly these .deb files. `options`: the lines of dpkg's configuration. */
export const mmdebstrap = (files: readonly string[], options: string, epoch: number): Promise<Tree> =>
    inFolder(async folder => {
        const [index, names] = [[] as string[], [] as string[]];
        for (const [number, file] of files.entries()) {
            const [data, control] = [await readFile(file), await run("dpkg-deb", ["--field", file])];
            const hash = createHash("sha256").update(data).digest("hex");
            await writeFile(join(folder, `${number}.deb`), data);
            index.push(`${control}Filename: ./${number}.deb\nSize: ${data.length}\nSHA256: ${hash}\n`);
            names.push(/^Package: (.+)/m.exec(control)![1]!);
        }
        await writeFile(join(folder, "Packages"), index.join("\n"));
        await writeFile(join(folder, "options"), options);
        const flags = ["--mode=root", "--variant=minbase", "--architectures=amd64", `--include=${names.join()}`];
        const [tar, source] = [join(folder, "root.tar"), `deb [trusted=yes] copy://${folder} ./`];
        await run("mmdebstrap", [...flags, `--dpkgopt=${join(folder, "options")}`, "", tar, source], epoch);
        return loadTree(tar);
    });

/** Runs a shell script in a copy of `tree`, with `files` as /packages/*.deb. No service starts. */
export const inChroot = (
    tree: Tree,
    files: readonly string[],
    script: string,
    epoch: number,
): Promise<{ output: string; tree: Tree }> =>
    inFolder(async folder => {
        const [root, tar] = [join(folder, "root"), join(folder, "root.tar")];
        const [packages, policy] = [join(root, "packages"), join(root, "usr/sbin/policy-rc.d")];
        await mkdir(packages, { recursive: true });
        await saveTree(tree, tar, { mtime: epoch });
        await run("tar", [...TAR, "-C", root, "-xpf", tar]);
        for (const [number, file] of files.entries()) await copyFile(file, join(packages, `${number}.deb`));
        await writeFile(policy, "#!/bin/sh\nexit 101\n", { mode: 0o755 });
        const output = await run("chroot", [root, "sh", "-ec", script], epoch);
        for (const path of [packages, policy]) await rm(path, { recursive: true });
        await run("tar", [...TAR, "-C", root, "-cf", tar, "."]);
        return { output, tree: await loadTree(tar) };
    });

export const INSTALL = "apt-get install -qq -y --no-install-recommends -o Dpkg::Use-Pty=0 /packages/*.deb";

export const purge = (names: readonly string[]): string => `dpkg --purge --force-depends ${names.join(" ")}`;
