/** The packages that the sandbox's own package indexes offer. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { aptArchitecture } from "../../store/apt-architecture";
import { createFileBundle } from "../../store/file-bundle";
import type { PackageIndex } from "../../builder/packs/list";
import { SUITE } from "../../builder/pins/debian";
import type { ImageLock } from "../../builder/pins/lock";
import { readCondaIndex } from "../../../sandbox/internet/package-indexes/conda-lab";
import { readGoIndex } from "../../../sandbox/internet/package-indexes/go-index";
import { NODE_FOLDER, readNodeIndex } from "../../../sandbox/internet/package-indexes/node-index";
import {
    PIP_FOLDER,
    PYTHON_FOLDER,
    readPythonIndex,
    versionOf,
} from "../../../sandbox/internet/package-indexes/python-index";
import type { Component, Section } from "../components";
import { debianPackages } from "../dpkg";

export const readIndexSection = (index: PackageIndex, folder: string, pins: ImageLock): Promise<Section> =>
    ({ python, pip, debian, node, go, conda })[index](folder, pins);

const python = (folder: string): Promise<Section> => wheels(folder, PYTHON_FOLDER);

async function pip(folder: string): Promise<Section> {
    const { remark, components } = await wheels(folder, PIP_FOLDER);
    const isEarlier = components.some(one => one.kind === "python" && one.wheel?.path.endsWith("i686.whl"));
    const libraries = " Some wheels for i686 contain Debian's libraries, which the release that built them lists.";
    return { title: "More packages for pip", remark: remark + (isEarlier ? libraries : ""), components };
}

async function wheels(folder: string, index: string): Promise<Section> {
    const components: Component[] = [];
    for (const [name, files] of await readPythonIndex(createFileBundle(folder), index))
        for (const [version, file] of new Map(files.map(one => [versionOf(one.filename), one]))) {
            const path = index + file.filename;
            // a source archive has no metadata beside it
            const license = file.metadataSha256 && licenseIn(await readFile(join(folder, `${path}.metadata`), "utf8"));
            components.push({ kind: "python", name, version, license, wheel: { path, sha256: file.sha256 } });
        }
    const remark = 'From PyPI. Drydock adds Python\'s bytecode to the wheels that have "1drydock" in their names.';
    return { title: "Packages for pip", remark, components };
}

/** `License` comes last: many packages put a copyright line or a whole text there. */
export function licenseIn(metadata: string): string | undefined {
    const [fields = ""] = metadata.split(/\r?\n\r?\n/, 1);
    const all = (field: RegExp) => [...fields.matchAll(field)].map(found => found[1]!.trim());
    return [/^License-Expression: (.+)/gm, /^Classifier: License ::.* :: (.+)/gm, /^License: (.{1,60})$/gm]
        .map(field => all(field).join(", "))
        .find(found => found !== "");
}

async function debian(folder: string): Promise<Section> {
    const suite = join(folder, `internet/debian/dists/${SUITE}`);
    const list = join(suite, `main/binary-${await aptArchitecture(suite)}/Packages`);
    const remark = "Debian's, compressed again with zstd. Their content is unchanged.";
    return { title: "Packages for apt", remark, components: debianPackages(await readFile(list, "utf8")) };
}

async function node(folder: string): Promise<Section> {
    const components = [...(await readNodeIndex(createFileBundle(folder))).values()]
        .flat()
        .filter(({ file }) => file !== undefined)
        .map(({ manifest: { name, version, license }, file, integrity }): Component => ({
            kind: "npm",
            name,
            version,
            license: typeof license === "string" ? license : undefined,
            integrity,
            path: NODE_FOLDER + file,
        }));
    return { title: "Packages for npm", remark: "Unchanged.", components };
}

async function go(folder: string, { goModules }: ImageLock): Promise<Section> {
    const components = [...(await readGoIndex(createFileBundle(folder)))].flatMap(([name, { versions }]) =>
        versions.map((version): Component => {
            const sum = goModules.find(line => line.startsWith(`${name} ${version} `))?.split(" ")[2];
            return { kind: "go", name, version, sum };
        }),
    );
    return { title: "Modules for go", remark: "Unchanged.", components };
}

async function conda(folder: string): Promise<Section> {
    const components = (await readCondaIndex(createFileBundle(folder))).map(
        ({ name, version, license }): Component => ({
            kind: "other",
            name,
            version,
            why: `${license}; info/recipe in its package has its build scripts and the address of its source`,
        }),
    );
    return { title: "Packages for conda", remark: "From conda-forge, unchanged.", components };
}
