/** A sandbox's read-only disk: the VM's, with the sandbox's scripts and the mke2fs that formats its other disk. */
import { join } from "node:path";
import { root as project } from "../../../shared/node/project";
import { writeExt4 } from "../disk/ext4-writer";
import { readTree } from "../disk/read-tree";
import type { LayeredDisk } from "../formats/chunks";
import { addHostFiles } from "../tree/host-files";
import { folderNode } from "../tree/node";
import { unpack, type TarEntry } from "../tree/tar";
import { Tree } from "../tree/tree";

const SCRIPTS = "/usr/libexec/drydock/sandbox";
const MKE2FS =
    /^\/(usr\/lib\/x86_64-linux-gnu\/.*|usr\/sbin\/mke2fs|etc\/mke2fs\.conf|usr\/share\/doc\/e2fsprogs\/copyright)$/;

export interface SandboxDisk {
    vm: LayeredDisk;
    /** The files of e2fsprogs and its libraries. */
    e2fsprogs: readonly TarEntry[];
    fingerprint: string;
}

export const writeSandboxDisk = (file: string, { vm, e2fsprogs, fingerprint }: SandboxDisk): Promise<void> =>
    writeExt4(file, { date: Math.floor(Date.now() / 1000), compact: true }, async store => {
        const root = await readTree(vm, ["/"], async (path, node) => {
            // the images' layers are too large to keep in memory
            if (path.startsWith("/var/lib/docker/"))
                await store(new Tree({ ...folderNode(), children: new Map([["file", node]]) }));
        });
        unpack(
            e2fsprogs.filter(({ path }) => MKE2FS.test(path)),
            root,
        );
        await addHostFiles(root, join(project, "vm-images/sandbox/guest"), SCRIPTS, { mode: 0o755 });
        root.edit("/etc/docker/daemon.json", text =>
            text
                .replaceAll("/usr/libexec/drydock/runtime", `${SCRIPTS}/runtime`)
                // the default only under cgroup v2
                .replace("\n", '\n    "default-cgroupns-mode": "private",\n'),
        );
        root.write("/etc/drydock/sandbox", `${fingerprint}\n`);
        // The root is mounted without nodev. Device 0:0 is a layer's whiteout.
        for (const [path, node] of [...root.walk()])
            if ("major" in node && (node.major !== 0 || node.minor !== 0)) root.unlink(path);
        // Each sandbox copies /var/lib at its start, and most of its files are dpkg's.
        root.mkdir("/usr/lib/drydock/var-lib");
        root.move("/var/lib/dpkg", "/usr/lib/drydock/dpkg");
        root.symlink("/var/lib/dpkg", "/usr/lib/drydock/dpkg");
        // A change of lesson moves the workspace's files there by renaming them, and /var/lib is another mount.
        root.mkdir("/var/local/drydock-lessons");
        root.symlink("/var/lib/drydock/lessons", "/var/local/drydock-lessons");
        return root;
    });
