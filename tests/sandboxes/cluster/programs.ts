/** The test cluster's programs, unpacked into the cache. Nothing is installed on this computer. */
import { mkdir, realpath, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { writeImageArchive } from "../../../src/image/builder/oci/archive";
import { run } from "../../../src/image/builder/stage-runner/program";
import { defineStage } from "../../../src/image/builder/stage-runner/stage";
import { findProgram } from "../../../src/shared/node/debian-packages";
import { debianRoot, quietWorkshop } from "../image";

const KUBERNETES = "1.34.3";

/** conda-forge's packages, and the programs to take from each. */
const CONDA = {
    [`kubernetes-server=${KUBERNETES}`]: ["kube-apiserver", "kube-controller-manager", "kube-scheduler"],
    [`kubernetes-node=${KUBERNETES}`]: ["kubelet", "kube-proxy"],
    [`kubernetes-client=${KUBERNETES}`]: ["kubectl"],
    "kubernetes-helm=4.2.0": ["helm"],
    "traefik=3.7.1": ["traefik"],
};

/** Pinned to the suite only: Debian's mirrors drop the versions that a point release replaces. */
const DEBIAN = [
    "containerd",
    "runc",
    "containernetworking-plugins",
    "etcd-server",
    "iptables",
    "dnsmasq-base",
    "mount",
    "coreutils",
    "busybox-static",
];

/** `system`: a root file system. `programs`: a folder with those of conda-forge, and pause.tar. */
export async function clusterPrograms() {
    const system = await debianRoot("test-cluster-system", DEBIAN);
    const programs = await defineStage(quietWorkshop(), {
        name: "test-cluster-programs",
        code: [],
        inputs: [JSON.stringify(CONDA)],
        needs: [],
        async run(context) {
            if (!findProgram("micromamba"))
                throw new Error("Install micromamba: Kubernetes and Helm come from conda-forge");
            const work = join(context.out, "work");
            await mkdir(work);
            const flags = ["--yes", "--quiet", "--no-deps", "--override-channels", "--channel", "conda-forge"];
            const places = ["--root-prefix", join(work, "root"), "--prefix", join(work, "environment")];
            await run("micromamba", ["create", ...flags, ...places, ...Object.keys(CONDA)], context);
            for (const name of Object.values(CONDA).flat())
                await rename(await realpath(join(work, "environment/bin", name)), join(context.out, name));

            const layer = join(work, "pause.tar");
            await run("tar", ["-cf", layer, "-C", join(system, "usr/bin"), "busybox"], context);
            const pause = {
                ref: "drydock/pause:test",
                layers: [layer],
                config: { Entrypoint: ["/busybox", "sleep", "inf"] },
            };
            await writeImageArchive(join(context.out, "pause.tar"), pause);
            await rm(work, { recursive: true });
        },
    }).make();
    return { system, programs };
}
