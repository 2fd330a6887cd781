import type { DebianComponent, Named } from "./components";

/** The packages of dpkg's status file, of a Packages file, or of `apt-cache show`. */
export function debianPackages(text: string): DebianComponent[] {
    return text.split("\n\n").flatMap((stanza): DebianComponent[] => {
        const field = (name: string) => new RegExp(`^${name}: *(.*(?:\n .*)*)`, "m").exec(stanza)?.[1];
        const [name, version] = [field("Package"), field("Version")];
        // of a removed package, dpkg remembers the configuration files
        if (!name || !version || /(config-files|not-installed)$/.test(field("Status") ?? "")) return [];
        const [, source = name, sourceVersion = version] = /^(\S+)(?: \((.+)\))?/.exec(field("Source") ?? "") ?? [];
        const builtIn = [...`${field("Built-Using")}, ${field("Static-Built-Using")}`.matchAll(/(\S+) \(= ([^)]+)\)/g)];
        const sources: Named[] = [
            { name: source, version: sourceVersion },
            ...builtIn.map(found => ({ name: found[1]!, version: found[2]! })),
        ];
        return [{ kind: "debian", name, version, sources }];
    });
}
