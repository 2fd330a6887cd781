/** The project that `--project` and `--course` name. */
import { readFile } from "node:fs/promises";
import { lessonInPackage, readCatalog } from "../classroom/verify/catalog";
import { checkKinds } from "../course/checks/registry";
import type { Lesson } from "../course/format/lesson";
import { lessonPath } from "../course/format/lesson-address";
import { readPacked } from "../course/format/packaging/packed-course";
import { unpackLesson } from "../course/format/packaging/unpack-lesson";
import type { CoursePlace } from "../image/headless/frozen/folder";
import { DrydockError } from "../shared/errors";
import { callerPath } from "../shared/node/caller-path";

export async function findProject(
    named: string,
    course: string | undefined,
): Promise<{ lesson: Lesson; course?: CoursePlace }> {
    const noProject = (cause?: unknown): DrydockError =>
        new DrydockError(
            "check.no-project",
            `There is no project at ${named}.`,
            "Copy the command from the project's page, or give its id and --course.",
            { cause },
        );
    const find = async (): Promise<{ lesson: Lesson | undefined; course?: CoursePlace }> => {
        if (course?.endsWith(".drydock")) {
            const content = new Uint8Array(await readFile(callerPath(course)));
            return { lesson: (await lessonInPackage(content, named))?.withSeed("") };
        }
        if (course !== undefined) {
            const found = (await readCatalog([course])).find(named);
            return found ? { lesson: found.withSeed(""), course: found.course } : { lesson: undefined };
        }
        const id = /#\/((@[a-z0-9-]+\/)?[a-z0-9-]+\/[a-z0-9-]+)/.exec(named.replace("%40", "@"))?.[1];
        if (id === undefined) throw noProject();
        const response = await fetch(new URL(lessonPath(id), named), { signal: AbortSignal.timeout(60_000) });
        return { lesson: unpackLesson(readPacked(await response.json()), checkKinds, "") };
    };
    const { lesson, ...rest } = await find().catch((thrown: unknown) =>
        Promise.reject(thrown instanceof DrydockError ? thrown : noProject(thrown)),
    );
    if (!lesson?.project) throw noProject();
    return { lesson, ...rest };
}
