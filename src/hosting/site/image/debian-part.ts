/** A part of the pack apt, as a repository of its own: its lists name exactly what it has, and are signed again. */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { stagesFolder } from "../../../shared/node/cache";
import { fieldsOf, releaseFile, sha256 } from "../../../image/builder/formats/deb-repository";
import { isSignedBy, SIGNED_AT, signRelease } from "../../../image/builder/formats/openpgp";
import { SUITE } from "../../../image/builder/pins/debian";
import { aptArchitecture } from "../../../image/store/apt-architecture";
import type { Content } from "../site-options";
import { withDependencies } from "./debian-dependencies";

const PLACE = `dists/${SUITE}`;

/** As src/sandbox/internet/package-indexes/debian-lab.ts reads it. */
interface Index {
    files: Record<string, { bytes: number; sha256: string }>;
    packages: { name: string }[];
    leftOut?: string[];
}

/**
 * Files by path below `folder`, the repository's root. undefined if the pack has to stay whole: this computer did not build
 * it, and so does not have the key that the guest trusts.
 */
export async function debianPart(folder: string, wanted: readonly string[]): Promise<Map<string, Content> | undefined> {
    const architecture = await aptArchitecture(join(folder, PLACE));
    const list = `${PLACE}/main/binary-${architecture}/Packages`;
    const paragraphs = (await readFile(join(folder, list), "utf8")).split("\n\n").filter(text => text.trim());
    const all = paragraphs.map(fieldsOf);
    const names = withDependencies(all, wanted);
    const isKept = (fields: Map<string, string>): boolean => names.has(fields.get("Package")!);
    const index = JSON.parse(await readFile(join(folder, "index.json"), "utf8")) as Index;
    const leftOut = index.packages.map(({ name }) => name).filter(name => !names.has(name));
    index.leftOut = [...(index.leftOut ?? []), ...leftOut];
    const kept = paragraphs.filter((_text, at) => isKept(all[at]!));
    const packages = packageList(kept, index.leftOut);
    const release = releaseFile({ codename: SUITE, suite: "stable", architecture, packages }, SIGNED_AT);
    const signed = await sign(folder, release);
    if (!signed) return undefined;

    const lists = new Map([[list, packages], [`${PLACE}/Release`, release], ...signed]);
    for (const fields of all) if (!isKept(fields)) delete index.files[fields.get("Filename")!];
    for (const [path, text] of lists) index.files[path] = { bytes: Buffer.byteLength(text), sha256: sha256(text) };
    index.packages = index.packages.filter(({ name }) => names.has(name));
    return new Map<string, Content>([
        ...Object.keys(index.files).map(path => [path, lists.get(path) ?? { file: join(folder, path) }] as const),
        ["index.json", `${JSON.stringify(index)}\n`],
    ]);
}

/**
 * apt-get takes a name that it has never seen for a regular expression, and a final + for "install", so `g++` would install
 * every package with a g in its name. A name that a package refers to is refused instead. `Enhances` is the one relation that
 * apt neither acts on nor prints.
 */
export function packageList(paragraphs: readonly string[], leftOut: readonly string[]): string {
    const ambiguous = leftOut.filter(name => /[+.]/.test(name)).map(name => name.replace(/\+$/, ""));
    const carrier = ambiguous.length > 0 ? paragraphs.findIndex(text => !fieldsOf(text).has("Enhances")) : -1;
    return paragraphs
        .map((text, at) => `${text.trimEnd()}\n${at === carrier ? `Enhances: ${ambiguous.join(", ")}\n` : ""}`)
        .join("\n");
}

/** The signatures of `release` by path, made with the key that signed the repository in `folder`, if the cache has it. */
async function sign(folder: string, release: string): Promise<[string, string][] | undefined> {
    const stages = await readdir(stagesFolder()).catch(() => []); // nothing was built here
    const keys = stages.filter(name => /^trust-[0-9a-f]+$/.test(name));
    const original = (name: string): Promise<string> => readFile(join(folder, PLACE, name), "utf8");
    for (const stage of keys) {
        const key = await readFile(join(stagesFolder(), stage, "archive-secret.asc"), "utf8");
        if (await isSignedBy(await original("Release"), await original("Release.gpg"), key))
            return Object.entries(await signRelease(release, key)).map(([name, text]) => [`${PLACE}/${name}`, text]);
    }
    return undefined;
}
