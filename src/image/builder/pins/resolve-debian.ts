/** Turns wishes for Debian packages into pins, from the mirror's signed lists. */
import { DrydockError } from "../../../shared/errors";
import { parseRelations } from "../formats/deb-relations";
import { lineOf, pinOf } from "./archive/pinned-files";
import { Resolver } from "./archive/resolve";
import { fieldOf } from "./archive/stanzas";
import type { BundleItem } from "./bundle-lock";
import type { Debian, DebianPackage, SuiteLists, Versions } from "./debian";
import { refuseOlderLists } from "./downgrades";
import { pinnedPackages, type ImageLock, type Wishes } from "./lock";
import { parseWish, withOtherSuites } from "./other-suites";

const noPackage = (what: string): DrydockError =>
    new DrydockError("image.no-package", `The Debian mirror has no ${what}.`, "Correct vm-images/packages.json.");

function packageOf({ packages }: SuiteLists, name: string): DebianPackage {
    const found = packages.get(name);
    if (!found) throw noPackage(`package ${name}`);
    return found;
}

/** The package with the kernel has its ABI number in its name, so only the metapackage's name lasts. */
function kernelOf(lists: SuiteLists, metapackage: string): string {
    const [needed] = parseRelations(fieldOf(packageOf(lists, metapackage).stanza, "Depends")).flat();
    if (!needed) throw noPackage(`kernel for ${metapackage}`);
    return needed.name;
}

/** The mirror's current versions of everything wanted and of all dependencies, with their files. */
export async function resolveDebian(debian: Debian, wishes: Wishes): Promise<ImageLock["debian"]> {
    const lists = await debian.lists();
    const resolver = new Resolver(lists.packages);
    const smallest = [...[...lists.packages].filter(([, found]) => found.required).map(([name]) => name), "apt"];
    const exact = (names: readonly string[]): Versions =>
        Object.fromEntries(names.map(name => [name, packageOf(lists, name).version]));
    const base = resolver.resolve([...smallest, ...wishes.base]);
    const beyondBase = (names: readonly string[]): Versions =>
        Object.fromEntries(
            Object.entries(resolver.resolve([...smallest, ...wishes.base, ...names])).filter(
                ([name]) => !(name in base),
            ),
        );
    const images: Record<string, Versions> = {};
    for (const [image, names] of Object.entries(wishes.images))
        images[image] = wishes.filesOnly.includes(image) ? exact(names.toSorted()) : beyondBase(names);
    const ownNeeds = Object.keys(wishes.archiveNeeds);
    const plain = wishes.archive.filter(name => !ownNeeds.includes(name));

    const forGuest = await withOtherSuites(debian, lists, wishes.guest);

    const pins: ImageLock["debian"] = {
        guest: new Resolver(forGuest).resolve([...smallest, ...wishes.guest.map(wish => parseWish(wish).name)]),
        base,
        images,
        kernel: exact([kernelOf(lists, wishes.kernel)]),
        tools: exact(wishes.tools.toSorted()),
        archive: { ...beyondBase([...plain, ...Object.values(wishes.archiveNeeds).flat()]), ...exact(ownNeeds) },
        files: {},
    };
    const versions = pinnedPackages({ debian: pins });
    for (const name of Object.keys(versions).sort())
        pins.files[pinOf(name, versions[name]!)] = lineOf(forGuest.get(name)!.file);
    return pins;
}

/** The bundle's item for the Debian package `name`: the mirror's versions of what installing it adds to `base`. */
export async function resolveDebItem(debian: Debian, base: Versions, name: string): Promise<BundleItem> {
    const lists = await debian.lists();
    refuseOlderLists(base, lists);
    const { packages } = lists;
    const added = Object.keys(new Resolver(packages).resolve([...Object.keys(base), name]))
        .filter(needed => !(needed in base) || needed === name)
        .map(needed => {
            const { version, file } = packages.get(needed)!;
            return [needed, { version, bytes: file.bytes, file: lineOf(file) }] as const;
        });
    return { kind: "deb", name, packages: Object.fromEntries(added) };
}
