/**
 * What `apt-get install --no-install-recommends` would install on an empty system. It makes apt's choices: the first
 * alternative that can be installed, unless one is chosen already. Like apt, it does not backtrack far.
 */
import { DrydockError } from "../../../../shared/errors";
import { parseRelations, satisfies, type Relation } from "../../formats/deb-relations";
import type { DebianPackage, Versions } from "../debian";
import { fieldOf } from "./stanzas";

const PRIORITIES = ["required", "important", "standard", "optional", "extra"];

export class Resolver {
    /** By virtual package: who provides it, and in which version. */
    readonly #providers = new Map<string, { name: string; version?: string }[]>();
    /** By package: those that it conflicts with or breaks. */
    readonly #excluded = new Map<string, Set<string>>();

    constructor(private readonly packages: ReadonlyMap<string, DebianPackage>) {
        for (const [name, { stanza }] of packages)
            for (const { name: virtual, version } of parseRelations(fieldOf(stanza, "Provides")).flat()) {
                if (!this.#providers.has(virtual)) this.#providers.set(virtual, []);
                this.#providers.get(virtual)!.push({ name, version });
            }
    }

    /** Sorted by name. Throws "image.no-package" or "image.unresolvable". */
    resolve(names: readonly string[]): Versions {
        const wanted = names.map(name => this.#realPackage(name));
        const chosen = new Set<string>();
        for (const name of wanted) {
            const rival = this.#rivalOf(name, chosen);
            if (rival) throw unresolvable(`${name} conflicts with ${rival}`);
            chosen.add(name);
        }
        for (const name of wanted) {
            const problem = this.#addNeedsOf(name, chosen);
            if (problem) throw unresolvable(problem);
        }
        return Object.fromEntries([...chosen].sort().map(name => [name, this.packages.get(name)!.version]));
    }

    /** A virtual package stands for its provider, if there is only one. */
    #realPackage(name: string): string {
        const [first, ...others] = this.#matching({ name });
        if (first === name || (first !== undefined && others.length === 0)) return first;
        throw new DrydockError(
            "image.no-package",
            `The Debian mirror has no package ${name}.`,
            "Correct vm-images/packages.json.",
        );
    }

    /** Returns what stands in the way, if anything. */
    #addNeedsOf(name: string, chosen: Set<string>): string | undefined {
        const groups = this.#fields(name, "Pre-Depends", "Depends").map(group => ({
            group,
            candidates: group.flatMap(relation => this.#matching(relation)),
        }));
        for (const { group, candidates } of groups) {
            if (candidates.some(candidate => chosen.has(candidate))) continue;
            const problems: string[] = [];
            for (const candidate of candidates) {
                const problem = this.#add(candidate, chosen);
                if (problem === undefined) break;
                problems.push(problem);
            }
            if (problems.length < candidates.length) continue;
            const needed = group.map(({ name, operator, version }) =>
                version ? `${name} ${operator} ${version}` : name,
            );
            return `${name} needs ${needed.join(" or ")}, and ${problems[0] ?? "the mirror has no such package"}`;
        }
        return undefined;
    }

    /** Leaves `chosen` as it was if it returns a problem. */
    #add(name: string, chosen: Set<string>): string | undefined {
        const rival = this.#rivalOf(name, chosen);
        if (rival) return `${name} conflicts with ${rival}`;
        const before = chosen.size;
        const problem = this.#addNeedsOf(name, chosen.add(name));
        if (problem) for (const added of [...chosen].slice(before)) chosen.delete(added);
        return problem;
    }

    #rivalOf(name: string, chosen: ReadonlySet<string>): string | undefined {
        const excluded = this.#excludedBy(name);
        return [...chosen].find(other => other !== name && (excluded.has(other) || this.#excludedBy(other).has(name)));
    }

    #excludedBy(name: string): Set<string> {
        let excluded = this.#excluded.get(name);
        if (!excluded) {
            const relations = this.#fields(name, "Conflicts", "Breaks").flat();
            this.#excluded.set(name, (excluded = new Set(relations.flatMap(relation => this.#matching(relation)))));
        }
        return excluded;
    }

    #fields(name: string, ...fields: string[]): Relation[][] {
        return fields.flatMap(field => parseRelations(fieldOf(this.packages.get(name)!.stanza, field)));
    }

    /** The package of that name, then its providers by priority. */
    #matching(relation: Relation): string[] {
        const real = this.packages.get(relation.name);
        const priorityOf = (name: string) =>
            PRIORITIES.indexOf(fieldOf(this.packages.get(name)!.stanza, "Priority") ?? "optional");
        const providers = (this.#providers.get(relation.name) ?? [])
            .filter(({ version }) => satisfies(version, relation))
            .map(({ name }) => name)
            .sort((a, b) => priorityOf(a) - priorityOf(b));
        return real && satisfies(real.version, relation) ? [relation.name, ...providers] : providers;
    }
}

const unresolvable = (problem: string): DrydockError =>
    new DrydockError(
        "image.unresolvable",
        `These Debian packages cannot be installed together: ${problem}.`,
        "Choose other packages, in vm-images/packages.json or for `bundle add`.",
    );
