/** The items under each of their keys, in their order. The empty key is left out. */
export function indexBy<T>(items: readonly T[], keys: (item: T) => readonly string[]): Map<string, T[]> {
    const found = new Map<string, T[]>();
    for (const item of items)
        for (const key of new Set(keys(item))) {
            if (!found.has(key)) found.set(key, []);
            found.get(key)!.push(item);
        }
    found.delete("");
    return found;
}
