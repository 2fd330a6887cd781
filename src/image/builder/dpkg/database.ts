/** dpkg's records of the installed packages. */
import { createHash } from "node:crypto";
import type { Deb } from "../formats/deb-file";
import { fieldsOf } from "../formats/deb-repository";
import type { Tree } from "../tree/tree";
import { joinLines, readLines, writeLines } from "./lines";

export const DATABASE = "/var/lib/dpkg";
const STATUS = `${DATABASE}/status`;
const TRIGGERS = `${DATABASE}/triggers`;

/** A paragraph's fields. The continuation lines of a value keep their indentation. */
export type Fields = Map<string, string>;

/** As dpkg writes them. All others follow. */
const ORDER = (
    "Package Essential Protected Status Priority Section Installed-Size Origin Maintainer Bugs Architecture Multi-Arch " +
    "Source Version Replaces Provides Depends Pre-Depends Recommends Suggests Breaks Conflicts Enhances Conffiles Description"
).split(" ");

/** By the package's name. */
export function readStatus(tree: Tree): Map<string, Fields> {
    const paragraphs = tree.has(STATUS) ? tree.text(STATUS).split("\n\n").filter(Boolean) : [];
    return new Map(paragraphs.map(fieldsOf).map(fields => [fields.get("Package")!, fields]));
}

export function writeStatus(tree: Tree, packages: ReadonlyMap<string, Fields>): void {
    const paragraphs = [...packages.keys()].sort().map(name => {
        const fields = packages.get(name)!;
        const names = new Set([...ORDER.filter(field => fields.has(field)), ...fields.keys()]);
        return joinLines([...names].map(field => `${field}: ${fields.get(field)!}`.replace(/^(\S+) \n/, "$1\n")));
    });
    tree.write(STATUS, joinLines(paragraphs));
}

/** Like `apt-mark hold` for the installed packages whose name fits. */
export function holdPackages(tree: Tree, names: RegExp): void {
    const packages = readStatus(tree);
    for (const [name, fields] of packages) if (names.test(name)) fields.set("Status", "hold ok installed");
    writeStatus(tree, packages);
}

/** The name of a package's files in dpkg's folder "info", and in the records of triggers. */
const qualifiedName = (fields: Fields): string =>
    fields.get("Package")! + (fields.get("Multi-Arch") === "same" ? `:${fields.get("Architecture")!}` : "");

export const infoPath = (fields: Fields, kind: string): string => `${DATABASE}/info/${qualifiedName(fields)}.${kind}`;

/** Writes the package's files in "info" and its triggers. Returns its paragraph for the status file. */
export function recordPackage(tree: Tree, deb: Deb): Fields {
    const fields = new Map(deb.control);
    for (const flag of ["Essential", "Protected", "Multi-Arch"]) if (fields.get(flag) === "no") fields.delete(flag);
    fields.set("Status", "install ok installed");
    const conffiles = controlLines(deb, "conffiles").map(line => `\n ${conffileRecord(deb, line)}`);
    if (conffiles.length > 0) fields.set("Conffiles", conffiles.join(""));

    for (const [name, data] of deb.controlFiles)
        if (name !== "control")
            tree.write(infoPath(fields, name), data, {
                mode: /^(config|(pre|post)(inst|rm))$/.test(name) ? 0o755 : 0o644,
            });
    // dpkg also lists the files that it leaves out
    tree.write(infoPath(fields, "list"), joinLines(deb.entries.map(({ path }) => (path === "/" ? "/." : path))));

    for (const line of controlLines(deb, "triggers")) {
        const [directive, trigger = ""] = line.split(/\s+/);
        if (!directive!.startsWith("interest")) continue;
        const listener = qualifiedName(fields) + (directive === "interest-noawait" ? "/noawait" : "");
        if (trigger.startsWith("/")) tree.append(`${TRIGGERS}/File`, `${trigger} ${listener}\n`);
        else tree.append(`${TRIGGERS}/${trigger}`, `${listener}\n`);
    }
    return fields;
}

/** Removes what `recordPackage` wrote. */
export function forgetPackage(tree: Tree, fields: Fields): void {
    const name = qualifiedName(fields);
    // not by a pattern: "python3.*" would take the files of python3.13 too
    for (const file of tree.list(`${DATABASE}/info`))
        if (file.replace(/\.[^.]*$/, "") === name) tree.unlink(`${DATABASE}/info/${file}`);
    for (const path of tree.glob(`${TRIGGERS}/*`)) {
        const listeners = readLines(tree, path);
        const kept = listeners.filter(line => line.replace(/^\S+ |\/noawait$/g, "") !== name);
        if (kept.length === listeners.length) continue;
        if (kept.length > 0) writeLines(tree, path, kept);
        else tree.unlink(path);
    }
}

const controlLines = (deb: Deb, name: string): string[] =>
    (deb.controlFiles.get(name)?.toString() ?? "")
        .split("\n")
        .map(line => line.trim())
        .filter(line => line !== "" && !line.startsWith("#"));

export const md5 = (data: Buffer): string => createHash("md5").update(data).digest("hex");

function conffileRecord(deb: Deb, line: string): string {
    const [, flag, path] = /^(?:([\w-]+) +)?(\/.*)$/.exec(line)!;
    const node = deb.entries.find(entry => entry.path === path)?.node;
    return [path, node?.kind === "file" ? md5(node.data) : "newconffile", ...(flag ? [flag] : [])].join(" ");
}
