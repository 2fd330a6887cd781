/**
 * Guest packages from another suite than Debian's stable one, written as apt takes them: "docker.io/forky". They must
 * run with the stable suite's libraries, which Go programs do.
 */
import { DrydockError } from "../../../shared/errors";
import { parseRelations } from "../formats/deb-relations";
import { fieldOf } from "./archive/stanzas";
import type { Debian, DebianPackage, SuiteLists } from "./debian";

export function parseWish(wish: string): { name: string; suite?: string } {
    const [name, suite] = wish.split("/") as [string, string?];
    return { name, suite };
}

export const otherSuitesOf = (wishes: readonly string[]): Set<string> =>
    new Set(wishes.flatMap(wish => parseWish(wish).suite ?? []));

/**
 * The stable suite's packages, with those that `wishes` take from other suites in their place. A dependency that the
 * stable suite does not have at all comes along. Throws "image.no-package".
 */
export async function withOtherSuites(
    debian: Debian,
    stable: SuiteLists,
    wishes: readonly string[],
): Promise<Map<string, DebianPackage>> {
    const packages = new Map(stable.packages);
    for (const { name, suite } of wishes.map(parseWish)) {
        if (suite === undefined) continue;
        const offered = (await debian.lists(suite)).packages;
        const take = (taken: string, found: DebianPackage): void => {
            packages.set(taken, found);
            for (const { name: needed } of parseRelations(fieldOf(found.stanza, "Depends")).flat())
                if (!packages.has(needed) && offered.has(needed)) take(needed, offered.get(needed)!);
        };
        const found = offered.get(name);
        if (!found)
            throw new DrydockError(
                "image.no-package",
                `The Debian mirror has no package ${name} in ${suite}.`,
                "Update Drydock, or set DRYDOCK_DEBIAN_MIRROR to a snapshot archive, which keeps the pinned versions.",
            );
        take(name, found);
    }
    return packages;
}
