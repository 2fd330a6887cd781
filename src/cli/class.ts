/** `npm run drydock -- class` */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ownCourse, readCourses } from "../authoring/course-folder";
import { lessonsOf } from "../authoring/lesson-packs";
import { ServedCourses } from "../authoring/served-courses";
import { root } from "../host/project";
import { ensurePage } from "../server/page";
import { Builder } from "./build/builder";
import { warnOfMissingPacks } from "./build/fixed-image";
import { openServedImage } from "./build/served-image";
import { classFlags, classFlagsHelp, classSettings } from "./class-command/options";
import { runClass } from "./class-command/run";
import type { Command } from "./command";

export const classCommand: Command = {
    name: "class",
    summary: "run a class on this network: saved work, a live board and a gradebook",
    help: `npm run drydock -- class [--course FOLDER]… [--data FOLDER] [--roster FILE] [--cert FILE --key FILE] [options]

Serves Drydock to a room, and saves the progress and files of the students who join. It prints their address with a QR code and
a join code, and a secret link to your board. It needs no internet; run \`image build --all\` beforehand if the room has none.

  --course FOLDER   serve the course in this folder beside Drydock's own; may be repeated
${classFlagsHelp}`,

    async run(argv) {
        const { values } = parseArgs({
            args: argv,
            options: { ...classFlags, course: { type: "string", multiple: true } },
        });
        const settings = classSettings(values);
        const courses = await ServedCourses.open(values.course ?? [], text => console.error(text));
        const { version } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { version: string };
        const image = await openServedImage(new Builder());
        try {
            await warnOfMissingPacks(async () =>
                [...(values.course ? await readCourses(values.course) : []), await ownCourse()].flatMap(lessonsOf),
            );
            await runClass(settings, { ...image.options, dist: await ensurePage(), courses, version });
        } finally {
            await image.close();
        }
        return 0;
    },
};
