/** The node image: Debian's Node.js with a program that starts from a snapshot, and package managers from npm's registry. */
import { readFile } from "node:fs/promises";
import { join, posix } from "node:path";
import { addUser } from "../../dpkg/accounts";
import { divert } from "../../dpkg/diversions";
import { nodeEffects } from "../../dpkg/effects/node";
import { installWithout } from "../../dpkg/remove";
import { runInGuest } from "../../guest-step/run-in-guest";
import { removeDocuments, YARN } from "../../node/npm-programs";
import { nodePrograms } from "../../pins/lock";
import type { Stage } from "../../stage-runner/stage";
import { HUB } from "../../stages/container-image";
import { npmProgramsStage } from "../../stages/npm-programs";
import { cToolchainStage, compileC } from "../../toolchain/c";
import { readTar, unpack } from "../../tree/tar";
import type { Tree } from "../../tree/tree";
import { addAdduser, finish } from "../common";
import { recordOwnPackage } from "../own-package";
import { fromDebian, type Build, type PlanRecipe } from "../recipe";

export const LEFT_OUT = ["node-corepack"];

const LIBRARIES = "/usr/lib/x86_64-linux-gnu";
const OWN = "/usr/local/libexec/drydock";
/** What only the step in the VM needs. */
const START = "/start";
/** What that step writes. */
const RECORDED = ["node.snapshot", "npm-code", "npm-code.json"].map(name => `${OWN}/${name}`);

export const node: PlanRecipe = async inputs => {
    const [toolchain, programs] = [await cToolchainStage(inputs), await npmProgramsStage(inputs)];
    const yarnVersion = inputs.lock.yarnProgram!.version;
    return {
        code: import.meta.filename,
        description: fromDebian(
            "Node.js from Debian 13 (trixie) for linux/amd64 with npm, yarn and Corepack; of languages' data English and German",
        ),
        copy: { "docker-entrypoint.sh": "/usr/local/bin/" },
        // the sandbox's authority, which Node.js does not look for where Debian keeps it
        // node.lab has no signatures of npm's registry for Corepack to check. It still checks the hash in a packageManager field.
        env: {
            NODE_VERSION: inputs.version!,
            YARN_VERSION: yarnVersion,
            COREPACK_INTEGRITY_KEYS: "0",
            NODE_EXTRA_CA_CERTS: "/usr/local/share/ca-certificates/drydock.crt",
        },
        entrypoint: ["docker-entrypoint.sh"],
        cmd: ["node"],
        needs: [toolchain, programs, inputs.icu],
        async run(build) {
            const { root, files, progress } = build;
            installWithout(root, await build.debs(), LEFT_OUT, nodeEffects);
            root.remove("/usr/share/nodejs/@types", "/usr/share/nodejs/undici-types", "/usr/share/systemtap");
            removeDocuments(root, "/usr/share/nodejs");
            const icu = await readFile(join(inputs.icu.folder, "libicudata.so"));
            root.write(root.glob(`${LIBRARIES}/libicudata.so.*.*`)[0]!, icu);

            unpack(readTar(await readFile(join(programs.folder, "files.tar"))), root);
            for (const { name, version } of nodePrograms(inputs.lock)) recordOwnPackage(root, name, version);
            // For scripts that begin with #!/usr/local/bin/node.
            for (const name of ["node", "nodejs"]) root.symlink(`/usr/local/bin/${name}`, "/usr/bin/node");
            root.symlink(`${YARN}-v${yarnVersion}`, YARN);
            addAdduser(root);
            addNodeUser(root);

            root.copy("/start", START, files);
            await replaceProgram(build, toolchain);
            progress("making the snapshot and npm's bytecode in a VM");
            const step = { script: `sh -eu ${START}/record.sh`, outputs: RECORDED };
            await runInGuest(inputs, build, step);
            root.remove(START);
            finish(root);
        },
    };
};

/** For `USER node`, which Dockerfiles expect to work. */
function addNodeUser(root: Tree): void {
    const home = "/home/node";
    const { uid, gid } = addUser(root, "node", { id: 1000, home, shell: "/bin/bash" });
    root.copy("/etc/skel", home);
    root.chmod(home, 0o755);
    root.chown(home, uid, gid, { recursive: true });
}

/** Replaces Debian's `node` with node.c. */
async function replaceProgram(build: Build, toolchain: Stage): Promise<void> {
    const { root, work } = build;
    const path = root.glob(`${LIBRARIES}/libnode.so.*`)[0]!;
    // An upgrade of Debian's packages leaves the program alone. ":" is dpkg's name for a local diversion.
    divert(root, "/usr/bin/node", "/usr/bin/node.distrib", ":");

    const source = (file: string): string[] => [join(HUB, "node/start", file)];
    const [program, preload] = [join(work, "node"), join(work, "default-snapshot.so")];
    await compileC(
        toolchain,
        {
            kind: "dynamic",
            sources: source("node.c"),
            output: program,
            flags: [`-DSNAPSHOT="${OWN}/node.snapshot"`],
            libraries: new Map([[posix.basename(path), root.read(path)]]),
        },
        build,
    );
    await compileC(toolchain, { kind: "shared", sources: source("default-snapshot.c"), output: preload }, build);
    root.write("/usr/bin/node", await readFile(program), { mode: 0o755 });
    root.write(`${START}/default-snapshot.so`, await readFile(preload));
}
