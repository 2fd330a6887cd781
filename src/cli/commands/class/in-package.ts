/** `class` in a checkout or an installed package. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ownCourse, readCourses } from "../../../authoring/course-folder";
import { lessonsOf } from "../../../authoring/lesson-packs";
import { ServedCourses } from "../../../authoring/served-courses";
import { root } from "../../../shared/node/project";
import { servedMirror } from "../../../hosting/mirror/route";
import { ensurePage } from "../../../hosting/server/page";
import { Builder } from "../../build/builder";
import { warnOfMissingPacks } from "../../build/fixed-image";
import { openServedImage } from "../../build/served-image";
import { openMirror, type MirrorSettings } from "../../mirror";
import { separateExams } from "./exam-folders";
import type { ClassSettings } from "./options";
import { runClass } from "./run";
import type { SandboxService } from "../../../hosting/sandboxes/service";
import type { SandboxSettings } from "../../sandboxes";
import { openSandboxes } from "../../served-sandboxes";

/** `folders`: of the courses beside Drydock's own. */
export async function runInPackage(
    settings: ClassSettings,
    folders: string[] | undefined,
    mirroring: MirrorSettings | undefined,
    sandboxing?: SandboxSettings,
): Promise<void> {
    const { published, exams } = await separateExams(folders ?? []);
    const courses = await ServedCourses.open(published, text => console.error(text));
    const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };
    const mirror = await openMirror(mirroring);
    const image = await openServedImage(new Builder());
    let sandboxes: SandboxService | undefined;
    try {
        await warnOfMissingPacks(async () =>
            [...(folders ? await readCourses(folders) : []), await ownCourse()].flatMap(lessonsOf),
        );
        sandboxes = await openSandboxes(sandboxing, { courses: folders ?? [], mirror, packs: image.options.packs });
        await runClass(
            { ...settings, sandboxes, exams },
            {
                ...image.options,
                ...servedMirror(mirror),
                dist: await ensurePage(),
                courses,
                version,
            },
        );
    } finally {
        mirror?.close();
        await Promise.all([image.close(), sandboxes?.close()]);
    }
}
