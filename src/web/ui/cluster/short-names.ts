/** Names for where there is little room. */

/** Of long names the middle goes: often they differ at the end. */
export function shortened(name: string, most: number): string {
    if (name.length <= most) return name;
    const end = Math.floor((most - 1) / 2);
    return `${name.slice(0, Math.max(1, most - 1 - end))}…${end > 0 ? name.slice(-end) : ""}`;
}

/** One to three characters for each name, so that no two are alike: "n", "s"; "r1", "r2". */
export function initials(names: readonly string[]): string[] {
    const ways: ((name: string, index: number) => string)[] = [
        name => name.slice(0, 1),
        name => name.slice(0, 1) + (/\d{1,2}$/.exec(name)?.[0] ?? ""),
        name => name.slice(0, 2),
        name => name.slice(0, 1) + name.slice(-1),
    ];
    const way = ways.find(one => new Set(names.map(one)).size === names.length);
    return names.map(way ?? ((_, index) => String(index + 1)));
}
