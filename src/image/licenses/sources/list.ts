/** The sources that correspond to an image and a page. */
import { existsSync } from "node:fs";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { root } from "../../../shared/node/project";
import { fetchJarSource } from "../../builder/pins/jars";
import { readPins } from "../../builder/pins/pins";
import { run } from "../../builder/stage-runner/program";
import { hashOf, hashPath } from "../../builder/stage-runner/stage";
import type { Component, DebianComponent, Named } from "../components";
import { debianPackages } from "../dpkg";
import { HOST_LIBRARY } from "../image/c-programs";
import type { Inventory } from "../inventory";
import type { PagePackage } from "../page-packages";
import type { Source } from "./collection";
import { DebianSources } from "./debian";
import { fetchGo, fetchNpm, fetchPython, type FetchContext } from "./registries";

/** The GPL counts the scripts and configurations of a build as source. */
const OWN = ["LICENSE", "package.json", "package-lock.json", "vite.config.ts", "src", "vm-images"];

export interface NamedSource extends Source {
    name: string;
}

/** Each once. Asks the Debian mirror for the source packages that the image does not name. */
export async function listSources(
    inventory: Inventory,
    page: readonly PagePackage[],
    context: FetchContext,
): Promise<NamedSource[]> {
    const debian = new DebianSources({ ...context, lock: (await readPins()).lock });
    const sections = [...inventory.base, ...inventory.packs.flatMap(pack => pack.sections)];
    const inImage = sections.flatMap(section => section.components);
    const components: Component[] = [
        ...(await debian.withSources(inImage.filter(one => one !== HOST_LIBRARY))),
        ...(inImage.includes(HOST_LIBRARY) ? [await hostLibrary(inImage, context)] : []),
        ...page.flatMap(({ name, version, license, integrity, vendored }): Component[] =>
            vendored ? [] : [{ kind: "npm", name, version, license, integrity }],
        ),
    ];
    const source = (kind: string, { name, version }: Named, fetch: Source["fetch"]): NamedSource => ({
        name,
        // the result must be a name on any file system, and stay in its folder
        folder: `${kind}/${`${name}_${version}`.replace(/^\.|[^\w.+~@-]/g, "_")}`,
        fetch,
    });
    const sources = components.flatMap(one => {
        switch (one.kind) {
            case "debian":
                return one.sources.map(named => source("debian", named, into => debian.download(named, into)));
            case "python":
                return source("python", one, into => fetchPython(one, into, context));
            case "npm":
                return source("npm", one, into => fetchNpm(one, into, context));
            case "go":
                return source("go", one, into => fetchGo(one, into, context));
            case "maven":
                return source("maven", one, into => fetchJarSource(`${one.name}:${one.version}`, into, context));
            case "other":
                return source("other", one, () => Promise.reject(new Error(one.why)));
        }
    });
    const paths = OWN.filter(path => existsSync(join(root, path)));
    const version = hashOf(...(await Promise.all(paths.map(path => hashPath(join(root, path)))))).slice(0, 12);
    const own = source("drydock", { name: "drydock", version }, async into => {
        for (const path of paths) await cp(join(root, path), join(into, path), { recursive: true });
    });
    return [own, ...new Map(sources.map(one => [one.folder, one])).values()];
}

/**
 * The C library in the programs of vm-images/runtime, in an image of release 1.0.0. This computer's is taken if its
 * BIOS is the image's, since both come from the computer that builds.
 */
async function hostLibrary(inImage: readonly Component[], context: FetchContext): Promise<Component> {
    const installed = (name: string): Promise<DebianComponent | undefined> =>
        run("dpkg-query", ["--status", name], context).then(
            status => debianPackages(status)[0],
            () => undefined,
        );
    const [bios, library] = [await installed("seabios"), await installed("libc6-dev-i386")];
    if (library && inImage.some(({ name, version }) => name === "seabios" && version === bios?.version)) return library;
    return HOST_LIBRARY;
}
