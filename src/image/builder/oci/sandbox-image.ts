/** The image of a sandbox on a server: the launcher, and the guest's disk as one file. */
import { randomUUID } from "node:crypto";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { baseIdOf } from "../../../machine/image/base";
import { diskOf } from "../../../machine/native/disk-file";
import { DrydockError } from "../../../shared/errors";
import { handBack } from "../../../shared/node/hand-back";
import { stagesFolder } from "../../../shared/node/cache";
import { GUEST_TARGET } from "../../../shared/node/guest-go.mjs";
import { root } from "../../../shared/node/project";
import type { BuiltImage } from "../../store/current-image";
import { sandboxFingerprint } from "../../store/sandbox-fingerprint";
import { readDeb } from "../formats/deb-file";
import { openDebian } from "../pins/archive/open";
import { readPins } from "../pins/pins";
import { buildFlags, GO_TESTS } from "../stage-runner/go";
import { ensureGo } from "../stage-runner/go-toolchain";
import { run } from "../stage-runner/program";
import { defineStage, hashPath, type Stage, type Workshop } from "../stage-runner/stage";
import { openDisk } from "../stages/image-parts";
import { writeImageArchive, writeLayer } from "./archive";
import { writeSandboxDisk } from "./sandbox-disk";

const SOURCE = join(root, "vm-images/sandbox");

/** Output: image.tar. */
export async function sandboxImageStage(workshop: Workshop, image: BuiltImage, ref: string): Promise<Stage> {
    if (image.manifest.emulator.cpu === undefined)
        throw new DrydockError(
            "image.32-bit",
            "The current VM image is an earlier release's, and a sandbox cannot be made of its 32-bit programs.",
            "Build the image first: npm run drydock -- image build",
        );
    const fingerprint = sandboxFingerprint(image.manifest);
    const { lock } = await readPins();
    const packages = lock.debian.images.sandbox ?? {};
    return defineStage(workshop, {
        name: "sandbox-image",
        code: [import.meta.filename],
        inputs: [ref, baseIdOf(image.manifest), JSON.stringify(packages), await hashPath(SOURCE, GO_TESTS)],
        needs: [],
        async run({ out, log, signal }) {
            const work = join(out, "work");
            await mkdir(work);
            await run(await ensureGo({ log, signal }), ["build", ...buildFlags(), "-o", join(work, "launcher")], {
                log,
                signal,
                cwd: join(SOURCE, "launcher"),
                env: GUEST_TARGET,
            });
            const disk = await diskOf(image, stagesFolder());
            await handBack(dirname(disk));
            const debs = await Promise.all(
                (await openDebian({ lock, log, signal }).files(packages)).map(file => readDeb(file)),
            );
            const vm = await openDisk(disk);
            const e2fsprogs = debs.flatMap(({ entries }) => entries);
            await writeSandboxDisk(join(work, "guest.ext4"), { vm, e2fsprogs, fingerprint }).finally(() => vm.close());
            await writeFile(join(work, "guest.id"), randomUUID());
            await writeLayer(join(work, "layer.tar"), {
                from: work,
                names: ["launcher", "guest.id", "guest.ext4"],
                mode: 0o755,
            });
            const [layers, config] = [[join(work, "layer.tar")], { Entrypoint: ["/launcher"] }];
            await writeImageArchive(join(out, "image.tar"), { ref, layers, config });
            await rm(work, { recursive: true });
        },
    });
}
