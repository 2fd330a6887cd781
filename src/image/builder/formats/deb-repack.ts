/**
 * Debian's packages as the guest gets them. Debian compresses them with xz, which takes an emulated processor many times
 * longer to decompress than zstd; the content stays as Debian made it, but for one line of Python's packages, and the
 * needs and the largest files of a few others.
 */
import { DrydockError } from "../../../shared/errors";
import type { TarEntry } from "../tree/tar";
import type { Deb } from "./deb-file";

export interface DebChanges {
    /** What the package depends on, in place of Debian's list. */
    needs?: readonly string[];
    /** Patterns of paths to leave out. `*` stands for anything, slashes too. */
    without?: readonly string[];
}

/** Throws "image.no-file" for a pattern that fits nothing, because the file may now have another name. */
export function changedDeb(deb: Deb, { needs, without = [] }: DebChanges): Deb {
    const [control, controlFiles] = [new Map(deb.control), new Map(deb.controlFiles)];
    const edit = (name: string, change: (text: string) => string): void => {
        const text = controlFiles.get(name)?.toString("latin1");
        if (text !== undefined) controlFiles.set(name, Buffer.from(change(text), "latin1"));
    };
    edit("postinst", withoutByteCompiling);
    if (needs && control.has("Depends")) {
        control.set("Depends", needs.join(", "));
        edit("control", text => text.replace(/^Depends: .*(\n .*)*/m, `Depends: ${needs.join(", ")}`));
    }
    const leftOut = new Set(without.flatMap(pattern => entriesLike(pattern, deb)));
    return { ...deb, control, controlFiles, entries: deb.entries.filter(entry => !leftOut.has(entry)) };
}

/**
 * Python's packages compile the whole standard library when they are set up, which takes an emulated processor minutes.
 * Python compiles what it imports anyway.
 */
const withoutByteCompiling = (script: string): string =>
    script.replace(/\/usr\/bin\/python3\.\d+ -E -S (?=\/usr\/lib\/python3\.\d+\/py_compile\.py )/g, ": ");

/** A folder that fits takes its content along. */
function entriesLike(pattern: string, { name, entries }: Deb): TarEntry[] {
    const source = pattern.replace(/[.+?^${}()|[\]\\]/g, "\\$&").replaceAll("*", ".*");
    const fits = new RegExp(`^${source}(/|$)`);
    const found = entries.filter(({ path }) => fits.test(path));
    if (found.length > 0) return found;
    throw new DrydockError(
        "image.no-file",
        `Debian's package ${name} has no file that fits ${pattern}.`,
        "Correct archiveWithout in vm-images/packages.json.",
    );
}
