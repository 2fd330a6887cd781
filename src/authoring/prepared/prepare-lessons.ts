/**
 * Prebuilt checkpoints of lessons. Each is cached by itself, for one base and the lesson's packs, and linked into every
 * image that has these. A lesson without one runs its setup when it is opened, so a failure here stops nothing.
 */
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { isAbort, messageOf } from "../../base/errors";
import { inParallel } from "../../base/parallel";
import type { BuiltImage } from "../../host/current-image";
import { share } from "../../image-builder/formats/chunks";
import { withNeeds } from "../../image-builder/packs/list";
import { silentReporter } from "../../image-builder/workshop/reporter";
import { defineStage, type Stage, type Workshop } from "../../image-builder/workshop/stage";
import type { Lesson } from "../../lesson/lesson";
import { baseIdOf } from "../../vm/image/base";
import { preparedPath } from "../../vm/machine";
import { packsOfLesson } from "../lesson-packs";
import { makeState } from "./make-state";
import { prebuiltLesson, preparedName } from "./name";

const FILE = "checkpoint.point";

export interface Preparing extends Workshop {
    /** How many VMs run at a time; each keeps one core busy. */
    atOnce: number;
    make?: typeof makeState;
}

interface Wanted {
    lesson: Lesson;
    stage: Stage;
    /** Its place in the image. */
    file: string;
    /** Packs of the lesson that the image lacks. */
    lacking: string[];
}

/** The checkpoints that are not in the image. */
function wantedIn(image: BuiltImage, lessons: readonly Lesson[], workshop: Workshop, make = makeState): Wanted[] {
    const { packs } = image.manifest;
    const named = new Set<string>();
    return lessons.flatMap(wanting => {
        const [lesson, name] = [prebuiltLesson(wanting), preparedName(wanting)];
        if (!lesson || name === undefined || named.has(name)) return [];
        named.add(name);
        const file = join(image.folder, preparedPath(name));
        if (existsSync(file)) return [];
        const needed = withNeeds(packsOfLesson(lesson));
        const idOf = (pack: string) => (packs ? packs.find(one => one.name === pack)?.id : image.id);
        const stage = defineStage(workshop, {
            name: `lesson-${lesson.id.replace("/", "-")}`,
            version: 1,
            inputs: [name, baseIdOf(image.manifest), JSON.stringify(needed.map(idOf))],
            needs: [],
            async run({ out, signal, progress }) {
                progress("prebuilding its checkpoint");
                await writeFile(join(out, FILE), (await make(lesson, image, signal)).stream());
            },
        });
        return [{ lesson: wanting, stage, file, lacking: needed.filter(pack => idOf(pack) === undefined) }];
    });
}

async function link({ stage, file }: Wanted): Promise<void> {
    const folder = await stage.make();
    await mkdir(dirname(file), { recursive: true });
    await share(join(folder, FILE), file);
}

/** Links the checkpoints that the cache has into the image. Resolves to the lessons that still have none. */
export async function linkPrebuilt(image: BuiltImage, lessons: readonly Lesson[]): Promise<Lesson[]> {
    const wanted = wantedIn(image, lessons, { report: silentReporter, signal: new AbortController().signal });
    for (const one of wanted) if (one.stage.isBuilt()) await link(one);
    return wanted.filter(({ file }) => !existsSync(file)).map(({ lesson }) => lesson);
}

/** Builds the checkpoints that the image lacks. Rejects only with the signal's reason. */
export async function prepareLessons(
    image: BuiltImage,
    lessons: readonly Lesson[],
    preparing: Preparing,
): Promise<void> {
    const { report, signal, atOnce, make } = preparing;
    await inParallel(atOnce, wantedIn(image, lessons, preparing, make), async wanted => {
        const without = (cause: string) =>
            report.note(
                `  ${wanted.lesson.id} has no prebuilt checkpoint, so its setup runs when it is opened. ${cause}`,
            );
        if (wanted.lacking.length > 0)
            return without(`Build its packs first: npm run drydock -- image build ${wanted.lacking.join(" ")}`);
        try {
            await link(wanted);
        } catch (thrown) {
            signal.throwIfAborted();
            if (isAbort(thrown)) throw thrown;
            without(messageOf(thrown));
        }
    });
}
