/** A dependency that the repository does not have is part of every Debian system. Of alternatives, apt takes the first. */
export function withDependencies(all: readonly ReadonlyMap<string, string>[], wanted: readonly string[]): Set<string> {
    const listed = (fields: ReadonlyMap<string, string>, field: string): string[][] =>
        (fields.get(field)?.split(",") ?? []).map(one => one.split("|").map(name => /[a-z0-9.+-]+/.exec(name)![0]));
    const find = (name: string) =>
        all.find(fields => fields.get("Package") === name) ??
        all.find(fields => listed(fields, "Provides").flat().includes(name));
    const found = new Set(wanted.flatMap(name => find(name) ?? []));
    // the loop also visits what it adds
    for (const fields of found)
        for (const alternatives of [...listed(fields, "Pre-Depends"), ...listed(fields, "Depends")]) {
            const first = alternatives.map(find).find(Boolean);
            if (first) found.add(first);
        }
    return new Set([...found].map(fields => fields.get("Package")!));
}
