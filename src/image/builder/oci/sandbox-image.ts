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
import { buildFlags, GO_TESTS } from "../stage-runner/go";
import { ensureGo } from "../stage-runner/go-toolchain";
import { run } from "../stage-runner/program";
import { defineStage, hashPath, type Stage, type Workshop } from "../stage-runner/stage";
import { writeImageArchive } from "./archive";
import { unpackedDebianStage } from "./unpacked-debian";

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

/** Needs root. Output: image.tar. */
export async function sandboxImageStage(workshop: Workshop, image: BuiltImage, ref: string): Promise<Stage> {
    const fingerprint = sandboxFingerprint(image.manifest);
    // not the lock's versions: Debian numbers its rebuilds for each architecture
    const engine = unpackedDebianStage(workshop, "sandbox-engine", ENGINE, [fingerprint]);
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
