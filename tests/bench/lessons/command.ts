/** `bench --lessons`. */
import { setUp } from "../../../src/cli/set-up";
import { currentImage } from "../../../src/image/store/current-image";
import { usage } from "../../../src/shared/node/usage";
import { ensurePage } from "../../../src/hosting/server/page";
import { startServer } from "../../../src/hosting/server/server";
import type { Bar } from "../bars";
import { againstOf, readingOf } from "../flags";
import { findQemu } from "../qemu";
import { lessonBars, lessonTable, measureLessons, type LessonResults } from "./measure-lessons";
import { LESSON_IDS, LESSON_PACKS } from "./solutions";

export interface LessonFlags {
    lessons: string;
    against?: string;
    reading?: string;
    "no-qemu"?: boolean;
    "no-return"?: boolean;
}

/** Prints the table of waits. */
export async function benchLessons(flags: LessonFlags): Promise<{ lessons: LessonResults; bars: Bar[] }> {
    const ids = flags.lessons === "all" ? LESSON_IDS : flags.lessons.split(",");
    const unknown = ids.find(id => !LESSON_IDS.includes(id));
    if (unknown !== undefined)
        throw usage("bench", `"${unknown}" is not measured. Choose from: ${LESSON_IDS.join(", ")}, all`);
    const reading = readingOf(flags.reading);
    const against = againstOf(flags.against);
    if (!flags["no-qemu"]) findQemu();
    await setUp({ image: true, page: true, browser: true, packs: LESSON_PACKS, prebuilt: ["distributed/cap"] });
    const image = await currentImage();
    const server = await startServer({ port: 0, dist: await ensurePage(), image: image.folder });
    try {
        const lessons = await measureLessons({
            ids,
            url: server.url,
            against,
            qemu: flags["no-qemu"] ? undefined : image,
            returns: !flags["no-return"],
            reading,
            say: line => console.error(line),
        });
        console.log(`\n${lessonTable(lessons, ids)}\n`);
        return { lessons, bars: lessonBars(lessons) };
    } finally {
        await server.close();
    }
}
