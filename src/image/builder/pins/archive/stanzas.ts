/** Reads the archive's Packages and Sources files. They have 60,000 paragraphs, so only a few fields are picked out. */
import { compareVersions } from "../../formats/deb-relations";
import type { DebianPackage, SourcePackage } from "../debian";
import { parseFileLine } from "./pinned-files";

/** With its continuation lines. */
export function fieldOf(stanza: string, name: string): string | undefined {
    const start = stanza.startsWith(`${name}:`) ? 0 : stanza.indexOf(`\n${name}:`) + 1 || -1;
    if (start < 0) return undefined;
    let end = stanza.indexOf("\n", start);
    while (end >= 0 && stanza[end + 1] === " ") end = stanza.indexOf("\n", end + 1);
    return stanza.slice(start + name.length + 1, end < 0 ? undefined : end).trim();
}

/** The newest version of each package, in the order of the list. */
export function parsePackages(text: string): Map<string, DebianPackage> {
    const packages = new Map<string, DebianPackage>();
    for (const stanza of text.split("\n\n")) {
        const field = (name: string) => fieldOf(stanza, name) ?? "";
        const [name, version] = [field("Package"), field("Version")];
        const other = packages.get(name);
        if (!name || !version || (other && compareVersions(other.version, version) > 0)) continue;
        packages.set(name, {
            version,
            file: { path: field("Filename"), bytes: Number(field("Size")), sha256: field("SHA256") },
            required: field("Essential") === "yes" || field("Priority") === "required",
            stanza,
        });
    }
    return packages;
}

/**
 * The versions of a source package, the current one first. Debian also lists superseded versions, as `Extra-Source-Only`,
 * for as long as another package has their code built in.
 */
export function parseSources(text: string, name: string): SourcePackage[] {
    const stanzas: string[] = [];
    for (let at = 0; (at = text.indexOf(`Package: ${name}\n`, at)) >= 0; at++) {
        const end = text.indexOf("\n\n", at);
        if (at === 0 || text[at - 1] === "\n") stanzas.push(text.slice(at, end < 0 ? undefined : end));
    }
    const superseded = (stanza: string): number => Number(fieldOf(stanza, "Extra-Source-Only") === "yes");
    const versionOf = (stanza: string): string => fieldOf(stanza, "Version") ?? "";
    return stanzas
        .sort((a, b) => superseded(a) - superseded(b) || compareVersions(versionOf(b), versionOf(a)))
        .map(stanza => ({
            version: versionOf(stanza),
            files: (fieldOf(stanza, "Checksums-Sha256")?.split("\n") ?? [])
                .map(parseFileLine)
                .map(file => ({ ...file, path: `${fieldOf(stanza, "Directory")}/${file.path}` })),
        }));
}
