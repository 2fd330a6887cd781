/** Images to which no pack can be added here: those taken from a site. */
import { english } from "../../shared/i18n/translate";
import { DrydockError } from "../../shared/errors";
import { currentImage, type BuiltImage } from "../../image/store/current-image";
import { originOf } from "../../image/store/image-origin";
import type { Lesson } from "../../course/format/lesson";
import { packsOfLesson } from "../../authoring/lesson-packs";

export const isFixed = async ({ folder }: BuiltImage): Promise<boolean> => (await originOf(folder)) !== undefined;

/** The current image, if it is to be used as it is; undefined if one is to be built or brought up to date. */
export async function fixedImage(): Promise<BuiltImage | undefined> {
    const image = await currentImage().catch(() => undefined); // a build replaces a missing or damaged one
    return image && (await isFixed(image)) ? image : undefined;
}

export const packsIn = ({ manifest }: BuiltImage): string[] => manifest.packs?.map(pack => pack.name) ?? [];

/** An image without a list of packs is older than packs, and has everything. */
export const missingPacks = ({ manifest }: BuiltImage, packs: readonly string[]): string[] =>
    [...new Set(packs)].filter(name => manifest.packs?.some(pack => pack.name === name) === false);

/** "pack.missing" */
export async function lacksPacks({ folder }: BuiltImage, names: readonly string[]): Promise<DrydockError> {
    const origin = await originOf(folder);
    const options = names.map(name => `--pack ${name}`).join(" ");
    return new DrydockError(
        "pack.missing",
        `The VM image${origin === undefined ? "" : ` from ${origin}`} lacks the ${english("{count, plural, one {pack} other {packs}}", { count: names.length })} ${names.join(", ")}.`,
        `Have the site written with \`${options}\` and run \`npm run drydock -- image use\` again. Or build an image of your own: npm run drydock -- image build`,
    );
}

/** Says which of these lessons will not work, if the current image is fixed. */
export async function warnOfMissingPacks(lessons: () => Promise<readonly Lesson[]>): Promise<void> {
    const image = await fixedImage();
    if (!image) return;
    const affected = (await lessons()).filter(lesson => missingPacks(image, packsOfLesson(lesson)).length > 0);
    if (affected.length === 0) return;
    const { message, advice } = await lacksPacks(image, missingPacks(image, affected.flatMap(packsOfLesson)));
    console.error(`${message} These lessons will not work: ${affected.map(({ id }) => id).join(", ")}.\n${advice}`);
}
