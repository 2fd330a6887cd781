/** The fixtures of each release; see README.md. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

const fixtures = join(import.meta.dirname, "fixtures");

export const fixture = (release: string, name: string): string => join(fixtures, release, name);

/** Throws if there is none, so that a lost fixture does not silently remove its tests. */
export function releasesWith(name: string): string[] {
    const found = readdirSync(fixtures).filter(release => existsSync(fixture(release, name)));
    if (found.length === 0) throw new Error(`No release has the fixture ${name}.`);
    return found;
}
