/** What the guest is made of, as hashes of the repository's own files: the same on every computer, with or without an image. */
import { join } from "node:path";
import { root } from "../../host/project";
import { readLock } from "../../image-builder/pins/lock";
import { GO_TESTS } from "../../image-builder/workshop/go";
import { hashOf, hashPath } from "../../image-builder/workshop/stage";

/** The packages that answer the `docker` commands of a lesson. */
const ENGINE = ["containerd", "crun", "docker-buildx", "docker-cli", "docker-compose", "docker.io"];

/** By the part's name. Versions come from the repository's lock, not from pins that one computer has renewed. */
export async function guestSources(folder = join(root, "vm-images")): Promise<Record<string, string>> {
    const { debian } = await readLock();
    return {
        agent: await hashPath(join(folder, "agent"), GO_TESTS),
        engine: hashOf(...ENGINE.map(name => `${name} ${debian.guest[name]}`)),
        kernel: hashOf(JSON.stringify(debian.kernelSource), await hashPath(join(folder, "kernel.config"))),
        rootfs: await hashPath(join(folder, "rootfs")),
        runtime: await hashPath(join(folder, "runtime")),
    };
}
