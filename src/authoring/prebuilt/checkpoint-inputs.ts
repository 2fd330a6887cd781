/** What a prebuilt checkpoint takes from the VM image. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { parseImage } from "../../shared/domain/image-reference";
import type { BuiltImage } from "../../image/store/current-image";
import { packsOfImages, withNeeds } from "../../image/builder/packs/list";
import { parseCatalogue } from "../../sandbox/internet/hub/catalogue";
import type { Lesson } from "../../course/format/lesson";
import { forClusters } from "../../machine/image/bare-base";
import { baseIdOf } from "../../machine/image/base";
import { packsOfLesson } from "../lesson-packs";

/** undefined: the image lacks the pack. One from before there were packs has them all. */
export const packIdIn = ({ id, manifest: { packs } }: BuiltImage, name: string): string | undefined =>
    packs ? packs.find(pack => pack.name === name)?.id : id;

const packIds = (image: BuiltImage, names: readonly string[]): string =>
    JSON.stringify(withNeeds(names).map(name => packIdIn(image, name)));

export const lessonInputs = (image: BuiltImage, lesson: Lesson): string[] => [
    baseIdOf(image.manifest),
    packIds(image, packsOfLesson(lesson)),
];

/** Digests and not packs: `core` and `alpine-like`, which every JVM's pack needs, also hold Python. */
export async function clusterInputs(image: BuiltImage, { requires }: Lesson): Promise<string[]> {
    const { folder, manifest } = image;
    const { repositories } = parseCatalogue(await readFile(join(folder, manifest.internet.hub.path), "utf8"));
    const contentOf = (ref: string): string => {
        const { repository, tag = "latest" } = parseImage(ref);
        const digest = repositories.find(({ name }) => name === repository)?.tags[tag];
        return digest ?? packIds(image, packsOfImages([ref])); // a stand-in answers for it
    };
    return [baseIdOf(forClusters(manifest)), ...requires.images.map(contentOf)];
}
