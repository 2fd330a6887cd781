/** Debian's source packages, through apt, which checks each file against the mirror's signed lists. */
import { messageOf } from "../../../shared/errors";
import { openApt, type Apt } from "../../builder/pins/apt";
import {
    ARCHITECTURE,
    openDebian,
    parseSourceVersions,
    SUITE,
    type Debian,
    type DebianKeys,
} from "../../builder/pins/debian";
import type { RunOptions } from "../../builder/stage-runner/program";
import type { Component, Named } from "../components";
import { debianPackages } from "../dpkg";
import { hostSuites, openHostSuite, type Suite } from "./host-suites";

export class DebianSources {
    #guest: Promise<Debian> | undefined;
    #hostSuites: Promise<Suite[]> | undefined;
    /** Also remembers failures, so that an unreachable repository costs its timeout only once. */
    readonly #opened = new Map<Suite, Apt | undefined>();

    /** `keys` verify the guest's mirror; by default, Debian's. */
    constructor(
        private readonly context: RunOptions,
        private readonly keys?: DebianKeys,
    ) {}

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
        // the line of sources.list has the address and the keyring that `openDebian` has settled on
        const { source } = await (this.#guest ??= openDebian(this.context, this.keys));
        const [, keyring, mirror] = /^deb (?:\[signed-by=(\S+)\] )?(\S+)/.exec(source)!;
        const suite = { mirror: mirror!, suite: SUITE, architecture: ARCHITECTURE, keyring, sources: true };
        return debianPackages(await (await openApt(suite, this.context)).run("apt-cache", ["show", ...names]));
    }

    /**
     * Tries the guest's suite, then this computer's own, which is where the BIOS and the C library came from. Only
     * the exact version corresponds to the image, so it rejects if that one has been superseded.
     */
    async download({ name, version }: Named, into: string): Promise<void> {
        const guest = await (this.#guest ??= openDebian(this.context, this.keys));
        const forGuest = await guest.sourceVersions(name).catch((): string[] => []); // apt fails for an unknown name
        if (forGuest.includes(version)) return guest.downloadSource(name, version, into);

        const forHost = new Set<string>();
        const failures: unknown[] = [];
        for await (const apt of this.#hostApts()) {
            const stanzas = await apt.run("apt-cache", ["showsrc", "--only-source", name]).catch(() => ""); // as above
            const offered = parseSourceVersions(stanzas);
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
        const listed = (versions: Iterable<string>): string => [...versions].sort().join(", ") || "no version of it";
        throw new Error(
            `the mirror's ${SUITE} has ${listed(forGuest)}, and this computer's apt sources have ${listed(forHost)}; ` +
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
