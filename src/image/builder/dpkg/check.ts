/** Dependencies between packages, by name alone: the lock pins versions that fit each other. */
import { DrydockError } from "../../../shared/errors";
import { parseRelations } from "../formats/deb-relations";
import type { Tree } from "../tree/tree";
import { readStatus, type Fields } from "./database";

export const DEPENDENCY_FIELDS = ["Pre-Depends", "Depends"] as const;

/** The parts between the commas of a field such as Depends. */
export const relationsOf = (field: string | undefined): string[] => (field ? field.split(/,\s*/) : []);

/** The names in "a (>= 1) | b:any". */
export const choicesOf = (relation: string): string[] => parseRelations(relation)[0]!.map(({ name }) => name);

/** The package's own name, and those of the virtual packages that it provides. */
export const namesOf = (fields: Fields): string[] => [
    fields.get("Package")!,
    ...relationsOf(fields.get("Provides")).flatMap(choicesOf),
];

export const dependenciesOf = (fields: Fields): string[] =>
    DEPENDENCY_FIELDS.flatMap(field => relationsOf(fields.get(field)));

/** Like `apt-get check`. Throws "image.lock-stale" if an installed package lacks a dependency. */
export function checkDependencies(tree: Tree): void {
    const packages = [...readStatus(tree)];
    const present = new Set(packages.flatMap(([, fields]) => namesOf(fields)));
    const unmet = packages.flatMap(([name, fields]) =>
        dependenciesOf(fields)
            .filter(relation => !choicesOf(relation).some(choice => present.has(choice)))
            .map(relation => `${name} needs ${relation}`),
    );
    if (unmet.length > 0)
        throw new DrydockError(
            "image.lock-stale",
            `Packages depend on others that are not installed: ${unmet.join("; ")}.`,
            "Update the lock with `npm run drydock -- image lock` and build again.",
        );
}
