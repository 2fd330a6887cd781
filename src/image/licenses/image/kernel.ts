/** The image's kernel: Debian's own build, or one that an earlier release compiled from Debian's source. */
import type { ImageLock } from "../../builder/pins/lock";
import type { Component, DebianComponent, Section } from "../components";

/** The x86 boot protocol: a header field that leads to the version text, counted from the header's sector. */
const [VERSION_POINTER, SETUP_AT] = [0x20e, 0x200];

function versionText(bzImage: Buffer): string {
    const at = SETUP_AT + bzImage.readUInt16LE(VERSION_POINTER);
    return bzImage.toString("latin1", at, at + 256).split("\0", 1)[0]!;
}

/** `guest`: the packages on the VM's disk. */
export function kernelSection(bzImage: Buffer, pins: ImageLock, guest: readonly DebianComponent[]): Section {
    const prebuilt = debiansKernel(bzImage);
    return prebuilt
        ? {
              title: "Linux, as Debian builds it",
              remark: "GPL-2.0. The kernel is unchanged. Some of its modules, without their signatures, are on the disk and in the initial RAM disk, which also has Debian's BusyBox (GPL-2.0) and the script in vm-images/initrd.",
              components: [prebuilt, ...guest.filter(({ name }) => name === "busybox-static")],
          }
        : {
              title: "Linux",
              remark: "GPL-2.0. Compiled by Drydock from Debian's source, unchanged, with vm-images/kernel.config of release 1.1.0 or earlier.",
              components: [kernelOf(bzImage, pins)],
          };
}

/** It names its package: "6.12.117+deb13-cloud-amd64 (…) #1 SMP PREEMPT_DYNAMIC Debian 6.12.117-1 (…)". */
function debiansKernel(bzImage: Buffer): DebianComponent | undefined {
    const [, release, version] = /^(\S+) .* Debian (\d\S+) \(/.exec(versionText(bzImage)) ?? [];
    if (release === undefined || version === undefined) return undefined;
    // the second has the signatures, and is what the package is built from
    const sources = [
        { name: "linux", version },
        { name: `linux-signed-${release.endsWith("-amd64") ? "amd64" : "i386"}`, version: version.replace("-", "+") },
    ];
    return { kind: "debian", name: `linux-image-${release}`, version, sources };
}

/** A compiled kernel knows its upstream version; Debian's revision is in the pins alone. */
export function kernelOf(bzImage: Buffer, pins: ImageLock): Component {
    const version = /^[\d.]+/.exec(versionText(bzImage))?.[0] ?? "unknown";
    const pinned = Object.values(pins.debian.kernel)[0] ?? "";
    return pinned.startsWith(`${version}-`)
        ? { kind: "debian", name: "linux", version: pinned, sources: [{ name: "linux", version: pinned }] }
        : { kind: "other", name: "linux", version, why: "Debian's revision is known only where the image was built" };
}
