/**
 * Prebuilt checkpoints of lessons. Each is cached by itself, for what it takes from an image (checkpoint-inputs.ts), and
 * linked into every image that has the same. A lesson without one runs its setup when it is opened, so a failure here stops nothing.
 */
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { isAbort, messageOf } from "../../shared/errors";
import { inParallel } from "../../shared/async/parallel";
import type { BuiltImage } from "../../image/store/current-image";
import { share } from "../../image/builder/formats/chunks";
import { withNeeds } from "../../image/builder/packs/list";
import { silentReporter } from "../../image/builder/stage-runner/reporter";
import { defineStage, type Stage, type Workshop } from "../../image/builder/stage-runner/stage";
import { CLUSTERS, kindOf } from "../../course/format/cluster-setup/registry";
import type { Lesson } from "../../course/format/lesson";
import { isClusterCheckpoint } from "../../machine/image/bare-base";
import { DISK_INDEX, partsFolder } from "../../machine/image/cluster-base";
import { preparedPath } from "../../machine/machine";
import { packsOfLesson } from "../lesson-packs";
import { clusterInputs, lessonInputs, packIdIn } from "./checkpoint-inputs";
import { compactCluster } from "./compact/compact";
import { linkCompacted } from "./compact/link";
import { makeState } from "./make-checkpoint";
import { prebuiltLesson, preparedName } from "./name";

const FILE = "checkpoint.point";

export interface Preparing extends Workshop {
    /** How many VMs run at a time; each keeps one core busy. */
    atOnce: number;
    make?: typeof makeState;
    compact?: typeof compactCluster;
}

interface Part {
    stage: Stage;
    /** Its place in the image. */
    file: string;
    /** Brings the stage's output there. */
    link(output: string): Promise<void>;
    /** What the lesson is like without it. */
    without: string;
}

interface Wanted {
    lesson: Lesson;
    /** What the image lacks of it, in the order of making. */
    parts: Part[];
    /** Packs of the lesson that the image lacks. */
    lacking: string[];
}

/** The checkpoints that are not in the image, or not compacted. */
async function wantedIn(
    image: BuiltImage,
    lessons: readonly Lesson[],
    workshop: Omit<Preparing, "atOnce">,
): Promise<Wanted[]> {
    const { make = makeState, compact = compactCluster } = workshop;
    const named = new Set<string>();
    const wanted = lessons.map(async (wanting): Promise<Wanted[]> => {
        const [lesson, name] = [prebuiltLesson(wanting), preparedName(wanting)];
        if (!lesson || name === undefined || named.has(name)) return [];
        named.add(name);
        const path = preparedPath(name);
        const file = join(image.folder, path);
        const bareBase = isClusterCheckpoint(path);
        const taken = bareBase ? await clusterInputs(image, lesson) : lessonInputs(image, lesson);
        const checkpoint: Part = {
            stage: defineStage(workshop, {
                name: `lesson-${lesson.id.replace("/", "-")}`,
                code: ["src/authoring/prebuilt/make-checkpoint.ts"],
                inputs: [name, ...taken],
                needs: [],
                async run({ out, signal, progress }) {
                    progress("prebuilding its checkpoint");
                    await writeFile(join(out, FILE), (await make(lesson, { image, bareBase, signal })).stream());
                },
            }),
            file,
            link: output => share(join(output, FILE), file),
            without: "has no prebuilt checkpoint, so its setup runs when it is opened.",
        };
        const all = [checkpoint];
        if (bareBase) {
            const kind = kindOf(wanting.cluster!);
            const { healthCheck, clockOnlyAdvances } = CLUSTERS[kind];
            if (healthCheck !== undefined && image.manifest.bareBase) {
                const cluster = { path, memory: lesson.requires.memory, healthCheck, clockOnlyAdvances };
                all.push({
                    stage: defineStage(workshop, {
                        name: `compact-${kind}`,
                        code: [
                            "src/authoring/prebuilt/compact/compact.ts",
                            "src/machine/emulator/checkpoints/separate-disk.ts",
                        ],
                        inputs: [checkpoint.stage.key, JSON.stringify(cluster)],
                        needs: [],
                        run: context => compact({ image, ...cluster }, context),
                    }),
                    file: join(image.folder, partsFolder(path), DISK_INDEX),
                    link: output => linkCompacted(output, image, path),
                    without: "downloads its whole disk before it starts.",
                });
            }
        }
        const parts = all.filter(part => !existsSync(part.file));
        if (parts.length === 0) return [];
        const lacking = withNeeds(packsOfLesson(lesson)).filter(pack => packIdIn(image, pack) === undefined);
        return [{ lesson: wanting, parts, lacking }];
    });
    return (await Promise.all(wanted)).flat();
}

async function link(part: Part): Promise<void> {
    const output = await part.stage.make();
    await mkdir(dirname(part.file), { recursive: true });
    await part.link(output);
}

/** Links the checkpoints that the cache has into the image. Resolves to the lessons that still lack something. */
export async function linkPrebuilt(image: BuiltImage, lessons: readonly Lesson[]): Promise<Lesson[]> {
    const wanted = await wantedIn(image, lessons, { report: silentReporter, signal: new AbortController().signal });
    for (const part of wanted.flatMap(({ parts }) => parts)) if (part.stage.isBuilt()) await link(part);
    return wanted.filter(({ parts }) => parts.some(({ file }) => !existsSync(file))).map(({ lesson }) => lesson);
}

/** Builds the checkpoints that the image lacks. Rejects only with the signal's reason. */
export async function prepareLessons(
    image: BuiltImage,
    lessons: readonly Lesson[],
    preparing: Preparing,
): Promise<void> {
    const { report, signal, atOnce } = preparing;
    await inParallel(atOnce, await wantedIn(image, lessons, preparing), async ({ lesson, parts, lacking }) => {
        for (const part of parts) {
            const without = (cause: string) => report.note(`  ${lesson.id} ${part.without} ${cause}`);
            if (lacking.length > 0)
                return without(`Build its packs first: npm run drydock -- image build ${lacking.join(" ")}`);
            try {
                await link(part);
            } catch (thrown) {
                signal.throwIfAborted();
                if (isAbort(thrown)) throw thrown;
                return without(messageOf(thrown));
            }
        }
    });
}
