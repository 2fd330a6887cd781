/** Debian's version numbers, and the fields in which packages refer to each other. */

/** One alternative of a field such as Depends: "libc6 (>= 2.38)". */
export interface Relation {
    name: string;
    operator?: string;
    version?: string;
}

/** Each inner list is satisfied by any one of its members. A qualifier such as ":any" is dropped: there is one architecture. */
export const parseRelations = (field = ""): Relation[][] =>
    field
        .split(",")
        .filter(group => group.trim() !== "")
        .map(group =>
            group.split("|").map(text => {
                const [, name, operator, version] = /^\s*([^\s:(]+)[^(]*(?:\(\s*([<=>]+)\s*([^\s)]+))?/.exec(text)!;
                return { name: name!, operator, version };
            }),
        );

/** `version`: undefined for a virtual package that is provided without one. */
export function satisfies(version: string | undefined, wanted: Relation): boolean {
    if (wanted.version === undefined) return true;
    if (version === undefined) return false;
    const order = compareVersions(version, wanted.version);
    return wanted.operator!.includes(order < 0 ? "<" : order > 0 ? ">" : "=");
}

/** Negative if `a` is the older one. */
export function compareVersions(a: string, b: string): number {
    const [left, right] = [partsOf(a), partsOf(b)];
    return left.map((part, at) => compareParts(part, right[at]!)).find(order => order !== 0) ?? 0;
}

/** The epoch, the upstream's version and Debian's revision. */
function partsOf(version: string): string[] {
    const [, epoch = "", upstream = "", revision = ""] = /^(?:(\d+):)?(.*?)(?:-([^-]*))?$/.exec(version)!;
    return [epoch, upstream, revision];
}

/** Runs of other characters alternate with numbers. */
function compareParts(a: string, b: string): number {
    const [left, right] = [a.split(/(\d+)/), b.split(/(\d+)/)];
    for (let at = 0; at < Math.max(left.length, right.length); at++) {
        const [one, other] = [left[at] ?? "", right[at] ?? ""];
        const order = at % 2 === 1 ? Number(BigInt(one) - BigInt(other)) : compareText(one, other);
        if (order !== 0) return order;
    }
    return 0;
}

function compareText(a: string, b: string): number {
    for (let at = 0; at < Math.max(a.length, b.length); at++) if (a[at] !== b[at]) return rank(a[at]) - rank(b[at]);
    return 0;
}

/** A tilde sorts before the end of the text, and letters before all other characters. */
function rank(character: string | undefined): number {
    if (character === undefined) return 0;
    return character === "~" ? -1 : character.charCodeAt(0) + (/[a-z]/i.test(character) ? 0 : 256);
}
