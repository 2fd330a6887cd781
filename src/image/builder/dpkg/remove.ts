import type { Deb } from "../formats/deb-file";
import type { Tree } from "../tree/tree";
import { pruneAlternatives } from "./alternatives";
import { choicesOf, DEPENDENCY_FIELDS, relationsOf } from "./check";
import { forgetPackage, infoPath, readStatus, writeStatus, type Fields } from "./database";
import { placesOf, readDiversions, writeDiversions } from "./diversions";
import type { Effects } from "./effect";
import { installPackages } from "./install";
import { ldconfig } from "./ld-cache";
import { readLines } from "./lines";
import { purgeInitScript, purgeUnit } from "./services";

/**
 * Purges packages that others depend on but no container needs. They also leave those dependencies, so that apt finds
 * everything in order when a student installs something. Files that a declared effect created stay.
 */
export function dropPackages(tree: Tree, names: readonly string[]): void {
    const status = readStatus(tree);
    const dropped = names.flatMap(name => status.get(name) ?? []);
    for (const name of names) status.delete(name);

    const kept = new Set([...status.values()].flatMap(fields => readLines(tree, infoPath(fields, "list"))));
    const paths = dropped.flatMap(fields => {
        const own = readLines(tree, infoPath(fields, "list")).filter(path => !kept.has(path));
        return own.map(placesOf(tree, fields.get("Package")!));
    });
    // in reverse, a folder's content comes before the folder
    for (const path of paths.sort().reverse()) removePath(tree, path);
    for (const fields of dropped) forgetPackage(tree, fields);

    const diversions = readDiversions(tree);
    const stay = diversions.filter(({ owner }) => !names.includes(owner));
    if (stay.length < diversions.length) writeDiversions(tree, stay);
    for (const fields of status.values()) strikeDependencies(fields, names, status);
    writeStatus(tree, status);
    pruneAlternatives(tree);
    ldconfig(tree);
}

/** Like installing all of `debs` and dropping `names`, but those need no declared effects, and leave nothing behind. */
export function installWithout(tree: Tree, debs: readonly Deb[], names: readonly string[], effects?: Effects): void {
    installPackages(
        tree,
        debs.filter(({ name }) => !names.includes(name)),
        effects,
    );
    dropPackages(tree, names);
}

function removePath(tree: Tree, path: string): void {
    if (tree.get(path)?.kind === "folder" && tree.list(path).length > 0) return;
    tree.unlink(path);
    const unit = /\/lib\/systemd\/system\/([^/]+)$/.exec(path)?.[1];
    if (unit) purgeUnit(tree, unit);
    const script = /^\/etc\/init\.d\/(.+)/.exec(path)?.[1];
    if (script) purgeInitScript(tree, script);
}

/** A dependency stays if another of its choices is installed. */
function strikeDependencies(fields: Fields, gone: readonly string[], installed: ReadonlyMap<string, Fields>): void {
    for (const field of DEPENDENCY_FIELDS) {
        const kept = relationsOf(fields.get(field)).filter(relation => {
            const choices = choicesOf(relation);
            return choices.some(name => installed.has(name)) || !choices.some(name => gone.includes(name));
        });
        if (kept.length > 0) fields.set(field, kept.join(", "));
        else fields.delete(field);
    }
}
