/** `preview <lesson>`: the lesson in the page, which follows its author. */
import { parseArgs } from "node:util";
import { bundledImages } from "../authoring/bundled-images";
import { chooseFrom, ownCourse, readCourse, readCourses } from "../authoring/course-folder";
import { followChanges } from "../authoring/folder-changes";
import { lessonsOf } from "../authoring/lesson-packs";
import { AuthorLink } from "../authoring/preview/author-link";
import { lessonState } from "../authoring/preview/lesson-state";
import { noteRunning } from "../authoring/preview/running";
import { withFrozenImages } from "../authoring/frozen/needs";
import { ServedCourses } from "../authoring/served-courses";
import { interrupted } from "../host/interrupted";
import { usage } from "../host/usage";
import { inCourse } from "../lesson/lesson-address";
import { ensurePage } from "../server/page";
import { startServer } from "../server/server";
import { Builder } from "./build/builder";
import { warnOfMissingPacks } from "./build/fixed-image";
import { openServedImage } from "./build/served-image";
import type { Command } from "./command";
import { port } from "./port";

export const preview: Command = {
    name: "preview",
    summary: "preview a lesson with live reload",
    help: `npm run drydock -- preview [--course FOLDER] [--port N] <lesson>

Serves the lesson and prints its address. In the page, prose, checks and hints change as you save them; the VM, your files and
the progress stay. Lint errors appear in the page. Start files and lesson setup (prepare) change when you reload the
page. \`try-check\` tries one check in the page's VM.

  --course FOLDER   the lesson is in the course in this folder (anywhere, laid out like lessons/)
  --port N          the page's port (default 5173, or the next free pair)`,

    async run(argv) {
        const { values, positionals } = parseArgs({
            args: argv,
            allowPositionals: true,
            options: { course: { type: "string" }, port: { type: "string" } },
        });
        const [word, ...others] = positionals;
        if (word === undefined || others.length > 0) throw usage("preview", "name one lesson, such as images/flask");
        const named = values.course === undefined ? [] : [values.course];
        const [[course, lessons]] = [...chooseFrom("preview", [word], await readCourses(named))] as [
            [Awaited<ReturnType<typeof ownCourse>>, Map<string, string>],
        ];
        const id = inCourse(values.course === undefined ? undefined : course.about.id, [...lessons.keys()][0]!);
        const [images, image] = await Promise.all([bundledImages(undefined), openServedImage(new Builder())]);
        await warnOfMissingPacks(async () => lessonsOf(course).filter(lesson => lessons.has(lesson.id)));
        const read = () => (values.course === undefined ? ownCourse() : readCourse(values.course));
        const link = new AuthorLink(async lesson =>
            lessonState(lesson, await read(), await withFrozenImages(images, course)),
        );
        const courses = await ServedCourses.open(named, () => undefined); // the page tells the mistakes
        const own = values.course === undefined ? await ServedCourses.own() : undefined;
        const server = await startServer({
            port: port("preview", values.port, "--port"),
            dist: await ensurePage(),
            ...image.options,
            courses,
            author: link.handle,
            ...(own && { lessons: path => own.file(course.about.id, path) }),
        });
        const forget = noteRunning({ url: server.url, token: link.token });
        console.log(
            `\n  The lesson is at  ${server.url}#/${id}\n  What you save appears there. Press Ctrl-C to stop.\n`,
        );
        const end = new AbortController();
        void interrupted().then(() => end.abort());
        await followChanges([course.folder], () => link.saved(), end.signal);
        forget();
        link.close();
        await Promise.all([image.close(), server.close()]);
        return 0;
    },
};
