/**
 * Installs Debian packages without running any of their code, which is for another CPU and expects to be root. What
 * their maintainer scripts would do is declared in effects/, and a test compares the result with that of dpkg itself.
 */
import { DrydockError } from "../../../shared/errors";
import type { Deb } from "../formats/deb-file";
import { unpack } from "../tree/tar";
import type { Tree } from "../tree/tree";
import { choicesOf, dependenciesOf, namesOf } from "./check";
import { readStatus, recordPackage, writeStatus } from "./database";
import { applySnippets, hasOwnCommands } from "./debhelper";
import { placesOf } from "./diversions";
import { scriptOf, type Effects } from "./effect";
import { baseEffects } from "./effects/base";
import { commonEffects } from "./effects/common";
import { ldconfig } from "./ld-cache";
import { pathFilter } from "./path-filter";

/**
 * Skips the packages that are installed. `more`: the effects of packages that only this image has; they are a parameter
 * because a stage's key covers all the code that it imports. Throws "image.unknown-script", before it changes anything,
 * if a package has a script without a declared effect.
 */
export function installPackages(tree: Tree, debs: readonly Deb[], more: Effects = {}): void {
    const effects = new Map(
        Object.entries({ ...baseEffects, ...commonEffects, ...more }).map(
            ([name, effect]) => [name, typeof effect === "function" ? { postinst: effect } : effect] as const,
        ),
    );
    const status = readStatus(tree);
    const fresh = inDependencyOrder(debs.filter(({ name }) => !status.has(name)));
    refuseUnknownScripts(fresh.filter(({ name }) => !effects.has(name)));

    const wanted = pathFilter(tree);
    for (const deb of fresh) {
        effects.get(deb.name)?.preinst?.(tree, deb);
        const placeOf = placesOf(tree, deb.name);
        const entries = deb.entries
            .filter(wanted)
            .map(({ path, node }) => ({ path: placeOf(path), node }))
            // dpkg never replaces a folder with a link
            .filter(({ path, node }) => node.kind !== "link" || tree.get(path)?.kind !== "folder");
        unpack(entries, tree);
        status.set(deb.name, recordPackage(tree, deb));
    }
    writeStatus(tree, status);

    for (const deb of fresh) {
        applySnippets(tree, scriptOf(deb, "postinst"));
        effects.get(deb.name)?.postinst?.(tree, deb);
    }
    ldconfig(tree);
}

/** It goes by the name, not by the script's text: a security update of a known package must not stop anybody's build. */
function refuseUnknownScripts(undeclared: readonly Deb[]): void {
    const names = undeclared
        .filter(deb => hasOwnCommands(scriptOf(deb, "preinst")) || hasOwnCommands(scriptOf(deb, "postinst")))
        .map(({ name, version }) => `${name} ${version}`);
    if (names.length > 0)
        throw new DrydockError(
            "image.unknown-script",
            `The builder does not know what the maintainer scripts of these Debian packages do: ${names.join(", ")}.`,
            "Update Drydock. If you added the packages, read their preinst and postinst (`dpkg-deb --control`) and declare their effects in src/image/builder/dpkg/effects.",
        );
}

/** Each package after those that it depends on, as far as cycles allow. */
function inDependencyOrder(debs: readonly Deb[]): Deb[] {
    const byName = new Map(debs.flatMap(deb => namesOf(deb.control).map(name => [name, deb] as const)));
    const [seen, ordered] = [new Set<Deb>(), [] as Deb[]];
    function visit(deb: Deb | undefined): void {
        if (!deb || seen.has(deb)) return;
        seen.add(deb);
        for (const name of dependenciesOf(deb.control).flatMap(choicesOf)) visit(byName.get(name));
        ordered.push(deb);
    }
    debs.forEach(visit);
    return ordered;
}
