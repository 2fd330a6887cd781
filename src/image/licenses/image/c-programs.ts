/** What is in the programs that Drydock compiles from C, and in the BusyBox of a container image. */
import type { Component, DebianComponent } from "../components";

/** A static program has code of glibc and of GCC's runtime. Their -dev packages always have the guest's versions of these. */
const LINKED = ["libc6", "libgcc-s1"];

/** The source packages of the libraries that the builder links with. `guest`: the packages on the VM's disk. */
export const linkedLibraries = (guest: readonly DebianComponent[]): DebianComponent[] =>
    guest
        .filter(({ name }) => LINKED.includes(name))
        .map(({ sources: [source] }) => ({ kind: "debian", ...source!, sources: [source!] }));

/** Release 1.0.0 linked with the C library of the computer that built the image, and recorded no version. */
export const HOST_LIBRARY: Component = {
    kind: "other",
    name: "glibc",
    version: "unknown",
    why: "the C library in /usr/libexec/drydock is that of the computer that built the image; collect the sources there",
};

/** The linker signs its output, and only the pinned toolchain has this one. */
export const isFromToolchain = (program: Buffer): boolean => program.includes("Linker: LLD ");

/** undefined for a BusyBox that Drydock has compiled. Debian's names its version: "BusyBox v1.37.0 (Debian 1:1.37.0-6+b9)". */
export function debiansBusybox(program: Buffer, guest: readonly DebianComponent[]): DebianComponent | undefined {
    const version = /BusyBox v[\d.]+ \(Debian ([^)\0]+)\)/.exec(program.toString("latin1"))?.[1];
    if (version === undefined) return undefined;
    const name = program.includes("/ld-linux") ? "busybox" : "busybox-static";
    // dpkg's record also names the C library that is compiled into the static one
    const recorded = guest.find(one => one.name === name && one.version === version);
    const source = { name: "busybox", version: version.replace(/\+b\d+$/, "") };
    return recorded ?? { kind: "debian", name, version, sources: [source] };
}
