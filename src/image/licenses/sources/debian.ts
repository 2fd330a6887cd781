/** Debian's source packages, through apt, which checks each file against the mirror's signed lists. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { messageOf } from "../../../shared/errors";
import { openApt, type Apt } from "../../builder/pins/apt";
import { ARCHITECTURE, openDebian, SUITE, type Debian } from "../../builder/pins/debian";
import { HOST_KEYRING } from "../../builder/pins/keyring";
import { run, type RunOptions } from "../../builder/stage-runner/program";
import type { Component, Named } from "../components";
import { debianPackages } from "../dpkg";

export class DebianSources {
    #guest: Promise<Debian> | undefined;
    #host: Promise<Apt> | undefined;

    constructor(private readonly context: RunOptions) {}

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
        const { source } = await (this.#guest ??= openDebian(this.context));
        const [, keyring, mirror] = /^deb (?:\[signed-by=(\S+)\] )?(\S+)/.exec(source)!;
        const suite = { mirror: mirror!, suite: SUITE, architecture: ARCHITECTURE, keyring, sources: true };
        return debianPackages(await (await openApt(suite, this.context)).run("apt-cache", ["show", ...names]));
    }

    /** Tries the guest's suite, then this computer's own, which is where the BIOS came from. */
    async download({ name, version }: Named, into: string): Promise<void> {
        const guest = await (this.#guest ??= openDebian(this.context));
        const offered = await guest.sourceVersions(name).catch((): string[] => []); // apt fails for an unknown name
        if (offered.includes(version)) return guest.downloadSource(name, version, into);
        try {
            const host = await (this.#host ??= this.#openHost());
            const argv = ["-q", "source", "--download-only", "--only-source", `${name}=${version}`];
            await host.run("apt-get", argv, { cwd: into });
        } catch (thrown) {
            throw new Error(`the mirror's ${SUITE} has ${offered.join(", ") || "no version of it"}`, { cause: thrown });
        }
    }

    async #openHost(): Promise<Apt> {
        const suite = /^VERSION_CODENAME="?(\w+)/m.exec(await readFile("/etc/os-release", "utf8"))?.[1] ?? SUITE;
        const filter = ["Created-By: Packages", "Component: main", `Release: ${suite}`];
        const argv = ["indextargets", "--no-release-info", "--format", "$(REPO_URI)", ...filter];
        const [mirror] = (await run("apt-get", argv, this.context)).split("\n");
        if (!mirror) throw new Error(`apt has no mirror for ${suite}`);
        // Debian's keyring does not verify Ubuntu
        const keyring = /\/debian(\.list)?\/?$/.test(mirror) && existsSync(HOST_KEYRING) ? HOST_KEYRING : undefined;
        return openApt({ mirror, suite, architecture: ARCHITECTURE, keyring, sources: true }, this.context);
    }
}
