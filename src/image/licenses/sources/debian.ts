/** Debian's source packages. Each file is checked against the mirror's signed lists. */
import { messageOf } from "../../../shared/errors";
import { openDebian, type DebianOptions } from "../../builder/pins/archive/open";
import { parseSources } from "../../builder/pins/archive/stanzas";
import { SUITE, type Debian } from "../../builder/pins/debian";
import { readWishes } from "../../builder/pins/lock";
import { otherSuitesOf } from "../../builder/pins/other-suites";
import type { Component, Named } from "../components";
import { debianPackages } from "../dpkg";
import type { Apt } from "./apt";
import { hostSuites, openHostSuite, type Suite } from "./host-suites";

const listed = (versions: Iterable<string>): string => [...versions].sort().join(", ") || "no version of it";

export class DebianSources {
    readonly #debian: Debian;
    #hostSuites: Promise<Suite[]> | undefined;
    /** Also remembers failures, so that an unreachable repository costs its timeout only once. */
    readonly #opened = new Map<Suite, Apt | undefined>();

    constructor(private readonly context: DebianOptions) {
        this.#debian = openDebian(context);
    }

    /** The components, with the source packages of those that lack them. */
    async withSources(components: readonly Component[]): Promise<Component[]> {
        const lacks = (one: Component): boolean => one.kind === "debian" && one.sources.length === 0;
        const names = [...new Set(components.filter(lacks).map(({ name }) => name))];
        let why = "the mirror no longer has this version, so its source package is not known";
        const offered = await this.#show(names).catch((thrown: unknown) => {
            why = messageOf(thrown);
            return [];
        });
        return components.map(one => {
            const { name, version } = one;
            if (!lacks(one)) return one;
            const found = offered.find(other => other.name === name && other.version === version);
            return found ?? { kind: "other", name, version, why };
        });
    }

    async #show(names: readonly string[]): Promise<Component[]> {
        if (names.length === 0) return [];
        const { packages } = await this.#debian.lists();
        return names.flatMap(name => debianPackages(packages.get(name)?.stanza ?? ""));
    }

    /**
     * Tries the guest's suites, and then this computer's own. Only the exact version corresponds to the
     * image, so it rejects if that one has been superseded.
     */
    async download({ name, version }: Named, into: string): Promise<void> {
        const lists = await this.#debian.lists();
        const onMirror = await lists.sources(name);
        const found = onMirror.find(one => one.version === version);
        if (found) return lists.fetch(found.files, into);
        for (const suite of otherSuitesOf((await readWishes()).guest)) {
            // a mirror may have only the stable suite
            const others = await this.#debian.lists(suite).catch(() => undefined);
            const there = (await others?.sources(name))?.find(one => one.version === version);
            if (there) return others!.fetch(there.files, into);
        }

        const forHost = new Set<string>();
        const failures: unknown[] = [];
        for await (const apt of this.#hostApts()) {
            const stanzas = await apt.run("apt-cache", ["showsrc", "--only-source", name]).catch(() => ""); // it fails for an unknown name
            const offered = parseSources(stanzas, name).map(one => one.version);
            for (const one of offered) forHost.add(one);
            if (!offered.includes(version)) continue;
            try {
                const argv = ["-q", "source", "--download-only", "--only-source", `${name}=${version}`];
                await apt.run("apt-get", argv, { cwd: into });
                return;
            } catch (thrown) {
                failures.push(thrown); // another mirror may have the files
            }
        }
        if (failures.length > 0) throw failures[0];
        throw new Error(
            `the mirror's ${SUITE} has ${listed(onMirror.map(one => one.version))}, and this computer's apt sources have ${listed(forHost)}; ` +
                "a snapshot of the archive from the day of the build may have this version",
        );
    }

    /** Fetches a suite's lists only when the search gets that far. */
    async *#hostApts(): AsyncGenerator<Apt> {
        for (const suite of await (this.#hostSuites ??= hostSuites(this.context))) {
            if (!this.#opened.has(suite)) this.#opened.set(suite, await openHostSuite(suite, this.context));
            const apt = this.#opened.get(suite);
            if (apt) yield apt;
        }
    }
}
