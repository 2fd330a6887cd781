/** Debian's kernel, unchanged, with the modules that the guest can use. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../../../../shared/node/project";
import { writeCpio } from "../../formats/cpio";
import { readDeb } from "../../formats/deb-file";
import { defineStage, hashPath, type Stage } from "../../stage-runner/stage";
import { addHostFiles } from "../../tree/host-files";
import { saveTree, unpack } from "../../tree/tar";
import { Tree } from "../../tree/tree";
import type { Inputs } from "../inputs";
import { installModules, KernelModules } from "./modules";

const INITRD = join(root, "vm-images/initrd");

/** What reaches the disk and the page, and what nothing would load on demand without udev. */
const AT_BOOT = [
    ...["ata_piix", "sd_mod", "virtio_net", "virtio_balloon"],
    ...["overlay", "br_netfilter", "tun", "loop", "binfmt_misc"],
];

/** What Docker, Swarm and Kubernetes use, and what students try with `ip`, `tc` and `iptables`. */
const FOLDERS_ON_DEMAND = ["net/netfilter", "net/ipv4", "net/ipv6", "net/bridge", "net/sched", "net/xfrm", "net/unix"];
const ON_DEMAND = [
    ...["veth", "dummy", "vxlan", "macvlan", "ipvlan", "8021q", "squashfs", "erofs"],
    // for Swarm's encrypted networks
    ...["gcm", "ghash_generic", "seqiv", "algif_hash"],
];

/** Output: bzImage, initrd, and modules.tar with what belongs on the disk. */
export async function debianKernelStage({ workshop, lock, debian }: Inputs): Promise<Stage> {
    const packages = { ...lock.debian.kernel, "busybox-static": lock.debian.guest["busybox-static"]! };
    return defineStage(workshop, {
        name: "debian-kernel",
        code: [import.meta.filename],
        inputs: [JSON.stringify(packages), await hashPath(INITRD)],
        needs: [],
        async run({ out }) {
            const files = new Tree();
            for (const path of await (await debian()).files(packages)) unpack((await readDeb(path)).entries, files);
            const [version] = files.list("/usr/lib/modules");
            const folder = `/usr/lib/modules/${version}`;
            const modules = new KernelModules(files, folder);

            const initrd = new Tree();
            await addHostFiles(initrd, INITRD, "/");
            initrd.copy("/usr/bin/busybox", "/busybox", files);
            for (const path of ["/dev", "/root"]) initrd.mkdir(path);
            for (const [place, { name, data }] of (await modules.named(AT_BOOT)).entries())
                initrd.write(`/modules/${String(place).padStart(2, "0")}-${name}.ko`, data);

            const disk = new Tree();
            const wanted = [...AT_BOOT, ...ON_DEMAND, ...modules.namesIn(FOLDERS_ON_DEMAND)];
            installModules(await modules.named(wanted), disk, folder);
            disk.copy(`${folder}/modules.builtin`, `${folder}/modules.builtin`, files);
            disk.copy(`/boot/config-${version}`, `/boot/config-${version}`, files);

            await writeFile(join(out, "bzImage"), files.read(`/boot/vmlinuz-${version}`));
            await writeFile(join(out, "initrd"), writeCpio(initrd));
            await saveTree(disk, join(out, "modules.tar"));
        },
    });
}
