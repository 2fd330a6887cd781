/** What a VM starts from: emulator, kernel and disk, and in earlier releases a BIOS. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileSystemOf, openDisk } from "../../store/disk/image-disk";
import type { ImageLock } from "../../builder/pins/lock";
import type { ImageManifest } from "../../../machine/image/image";
import type { Component, DebianComponent, Section } from "../components";
import { debianPackages } from "../dpkg";
import { HOST_LIBRARY, isFromToolchain, linkedLibraries } from "./c-programs";
import { kernelSection } from "./kernel";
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
    // the base for clusters may have another kernel
    const paths = new Set([manifest, manifest.bareBase ?? manifest].map(({ kernel }) => kernel.path));
    const kernels = await Promise.all([...paths].map(path => readFile(join(folder, path))));
    const sections: Section[] = [
        ...kernels.map(kernel => kernelSection(kernel, pins, guest)),
        ...(manifest.bios ? [biosSection(await readFile(join(folder, manifest.bios.path)))] : []),
        {
            title: "The VM's disk",
            remark: "Drydock changes a few instructions in Debian's Docker programs (Apache-2.0): see src/image/builder/disk/docker-patches.ts.",
            components: guest,
        },
        ...ownProgram("The guest agent", await disk?.file("/usr/libexec/drydock/agent")),
        runtimeSection(await disk?.file("/usr/libexec/drydock/setkey"), guest),
    ];
    return { sections, guest };
}

/** `program`: any of them. */
export function runtimeSection(program: Buffer | undefined, guest: readonly DebianComponent[]): Section {
    const pinned = program !== undefined && isFromToolchain(program);
    const libraries = pinned
        ? "and GCC's runtime (GPL-3.0 with its Runtime Library Exception), both Debian's"
        : "of the computer that built the image";
    return {
        title: "The programs in /usr/libexec/drydock",
        remark: `Drydock's own, from vm-images/runtime. They are linked statically with the GNU C library (LGPL-2.1-or-later) ${libraries}.`,
        components: pinned ? linkedLibraries(guest) : [HOST_LIBRARY],
    };
}

const biosSection = (bios: Buffer): Section => ({
    title: "SeaBIOS and its VGA BIOS",
    remark: "LGPL-3.0. Unchanged, from the package seabios.",
    components: [biosOf(bios)],
});

/** Debian and Ubuntu build their package's version into it: "1.16.2-debian-1.16.2-1". */
export function biosOf(bios: Buffer): Component {
    const version = /\d[\d.]{1,20}-debian-([\w.+~:-]+)/.exec(bios.toString("latin1"))?.[1];
    return version === undefined
        ? { kind: "other", name: "seabios", version: "unknown", why: "the BIOS does not name a Debian package" }
        : { kind: "debian", name: "seabios", version, sources: [{ name: "seabios", version }] };
}
