/** The image of a sandbox on a server: the launcher, and the guest's disk as one file. */
import { randomUUID } from "node:crypto";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { baseIdOf } from "../../../machine/image/base";
import { diskOf } from "../../../machine/native/disk-file";
import { handBack } from "../../../shared/node/as-root";
import { stagesFolder } from "../../../shared/node/cache";
import { root } from "../../../shared/node/project";
import type { BuiltImage } from "../../store/current-image";
import { sandboxFingerprint } from "../../store/sandbox-fingerprint";
import { openDebian, SUITE } from "../pins/debian";
import { buildFlags, GO_TESTS } from "../stage-runner/go";
import { ensureGo } from "../stage-runner/go-toolchain";
import { run } from "../stage-runner/program";
import { defineStage, hashPath, type Stage, type Workshop } from "../stage-runner/stage";
import { writeImageArchive } from "./archive";

const SOURCE = join(root, "vm-images/sandbox");

const ENGINE = [
    "docker.io",
    "docker-cli",
    "docker-buildx",
    "docker-compose",
    "containerd",
    "crun",
    "runc",
    "iptables",
    "e2fsprogs",
];

/**
 * The mirror's current versions, fetched once for each build of the VM image. The lock's cannot be asked for: Debian
 * numbers its rebuilds for each architecture. Output: root/, unpacked but not installed.
 */
const engineStage = (workshop: Workshop, fingerprint: string): Stage =>
    defineStage(workshop, {
        name: "sandbox-engine",
        code: [import.meta.filename],
        inputs: [fingerprint],
        needs: [],
        async run({ out, log, signal }) {
            const { source } = await openDebian({ log, signal });
            const flags = ["--mode=root", "--variant=extract", "--architectures=amd64", `--include=${ENGINE.join()}`];
            await run("mmdebstrap", [...flags, SUITE, join(out, "root"), source], { log, signal });
            await rm(join(out, "root/dev"), { recursive: true, force: true });
        },
    });

/** Needs root. Output: image.tar. */
export async function sandboxImageStage(workshop: Workshop, image: BuiltImage, ref: string): Promise<Stage> {
    const fingerprint = sandboxFingerprint(image.manifest);
    const engine = engineStage(workshop, fingerprint);
    return defineStage(workshop, {
        name: "sandbox-image",
        code: [import.meta.filename],
        inputs: [ref, baseIdOf(image.manifest), await hashPath(SOURCE, GO_TESTS)],
        needs: [engine],
        async run({ out, log, signal }) {
            const work = join(out, "work");
            const context = { log, signal, cwd: work };
            await mkdir(work);
            await run(await ensureGo({ log, signal }), ["build", ...buildFlags(), "-o", join(work, "launcher")], {
                ...context,
                cwd: join(SOURCE, "launcher"),
                env: { GOOS: "linux", GOARCH: "amd64", CGO_ENABLED: "0", GOROOT: "" },
            });
            const disk = await diskOf(image, stagesFolder());
            await handBack(dirname(disk));
            const argv = [disk, join(engine.folder, "root"), fingerprint, "guest.ext4"];
            await run("unshare", ["--mount", join(SOURCE, "make-disk.sh"), ...argv], context);
            await writeFile(join(work, "guest.id"), randomUUID());
            await run("tar", ["-cf", "layer.tar", "--mode=a+rX", "launcher", "guest.id", "guest.ext4"], context);
            const [layers, config] = [[join(work, "layer.tar")], { Entrypoint: ["/launcher"] }];
            await writeImageArchive(join(out, "image.tar"), { ref, layers, config }, context);
            await rm(work, { recursive: true });
        },
    });
}
