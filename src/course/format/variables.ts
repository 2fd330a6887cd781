/** Values that differ from student to student: `{{name}}` in a lesson's files. A seed chooses them, so a student always gets the same ones. */

export type Variables = ReadonlyMap<string, string>;

type Value = string | number;

export type Variable =
    | { choose: readonly Value[] }
    | { range: readonly [number, number] }
    | { variants: readonly Readonly<Record<string, Value>>[] };

export function chooseVariables(vars: Readonly<Record<string, Variable>>, seed: string): Variables {
    return new Map(Object.entries(vars).flatMap(([name, variable]) => valuesOf(name, variable, seed)));
}

function valuesOf(name: string, variable: Variable, seed: string): [string, string][] {
    // not `draw`: students' saved files hold the values that this gave them
    if ("choose" in variable)
        return [[name, String(variable.choose[hash(`${seed}\0${name}`) % variable.choose.length])]];
    if ("range" in variable) {
        const [least, most] = variable.range;
        return [[name, String(least + draw(seed, name, most - least + 1))]];
    }
    const variant = variable.variants[draw(seed, name, variable.variants.length)]!;
    return Object.entries(variant).map(([field, value]) => [`${name}-${field}`, String(value)]);
}

/** A whole number below `count`, fixed by the seed, and independent of those drawn under other names. */
export function draw(seed: string, name: string, count: number): number {
    // FNV's low bits depend only on the low bits of the input, so mix them with the others (MurmurHash3's finalizer)
    let value = hash(`${seed}\0${name}`);
    value = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
    value = Math.imul(value ^ (value >>> 13), 0xc2b2ae35);
    return ((value ^ (value >>> 16)) >>> 0) % count;
}

const PLACE = /\{\{([a-z0-9-]+)\}\}/g;

/** Replaces `{{name}}` for existing variables only: `{{.Names}}` belongs to Docker. */
export function substitute(text: string, variables: Variables): string {
    return variables.size === 0 ? text : text.replace(PLACE, (whole, name: string) => variables.get(name) ?? whole);
}

/** How many characters `substitute` would put into the text. */
export function substitutedLength(text: string, variables: Variables): number {
    let length = 0;
    if (variables.size > 0) for (const [, name] of text.matchAll(PLACE)) length += variables.get(name!)?.length ?? 0;
    return length;
}

/** FNV-1a, 32 bits: spreads the seeds. Not for secrets. */
function hash(text: string): number {
    let value = 0x811c9dc5;
    for (let index = 0; index < text.length; index++)
        value = Math.imul(value ^ text.charCodeAt(index), 0x01000193) >>> 0;
    return value;
}
