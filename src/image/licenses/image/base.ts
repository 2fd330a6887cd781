/** What a VM starts from: emulator, BIOS, kernel and disk. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileSystemOf, openDisk } from "../../store/disk/image-disk";
import type { ImageLock } from "../../builder/pins/lock";
import type { ImageManifest } from "../../../machine/image/image";
import type { Component, DebianComponent, Section } from "../components";
import { debianPackages } from "../dpkg";
import { ownProgram } from "./own-program";

/** `guest`: the Debian packages on the disk, which `sections` has too. */
export async function readBase(
    folder: string,
    manifest: ImageManifest,
    pins: ImageLock,
): Promise<{ sections: Section[]; guest: DebianComponent[] }> {
    const disk = await fileSystemOf(await openDisk(folder, manifest));
    const status = await disk?.file("/var/lib/dpkg/status");
    if (!status) throw new Error("the disk has no list of its packages");
    const guest = debianPackages(status.toString());
    const sections: Section[] = [
        {
            title: "Linux",
            remark: "GPL-2.0. Compiled by Drydock from Debian's source, unchanged, with vm-images/kernel.config.",
            components: [kernelOf(await readFile(join(folder, manifest.kernel.path)), pins)],
        },
        {
            title: "SeaBIOS and its VGA BIOS",
            remark: "LGPL-3.0. Unchanged, from the distribution of the computer that built the image.",
            components: [biosOf(await readFile(join(folder, manifest.bios.path)))],
        },
        {
            title: "The VM's disk",
            remark: "Debian's docker, dockerd and docker-proxy (Apache-2.0) are changed to load at a fixed address.",
            components: guest,
        },
        ...ownProgram("The guest agent", await disk?.file("/usr/libexec/drydock/agent")),
        {
            title: "The programs in /usr/libexec/drydock",
            remark: "Drydock's own, from vm-images/runtime. They are linked statically with the GNU C library (LGPL-2.1-or-later) of the computer that built the image.",
            components: [],
        },
    ];
    return { sections, guest };
}

/** The x86 boot protocol: a header field that leads to the version text, counted from the header's sector. */
const [VERSION_POINTER, SETUP_AT] = [0x20e, 0x200];

/** A kernel knows its upstream version; Debian's revision is in the pins alone. */
export function kernelOf(bzImage: Buffer, pins: ImageLock): Component {
    const at = SETUP_AT + bzImage.readUInt16LE(VERSION_POINTER);
    const version = /^[\d.]+/.exec(bzImage.toString("latin1", at, at + 32))?.[0] ?? "unknown";
    const pinned = Object.values(pins.debian.kernelSource)[0] ?? "";
    return pinned.startsWith(`${version}-`)
        ? { kind: "debian", name: "linux", version: pinned, sources: [{ name: "linux", version: pinned }] }
        : { kind: "other", name: "linux", version, why: "Debian's revision is known only where the image was built" };
}

/** Debian and Ubuntu build their package's version into it: "1.16.2-debian-1.16.2-1". */
export function biosOf(bios: Buffer): Component {
    const version = /\d[\d.]{1,20}-debian-([\w.+~:-]+)/.exec(bios.toString("latin1"))?.[1];
    return version === undefined
        ? { kind: "other", name: "seabios", version: "unknown", why: "the BIOS does not name a Debian package" }
        : { kind: "debian", name: "seabios", version, sources: [{ name: "seabios", version }] };
}
