/** `npm start`: from a clone to an address. */
import type { Command } from "./command";
import { ownCourse, readCourses } from "../authoring/course-folder";
import { lessonsOf, packsOfLesson } from "../authoring/lesson-packs";
import { GENERAL_PACKS } from "../image-builder/packs/list";
import { Builder } from "./build/builder";
import { fixedImage } from "./build/fixed-image";
import { serveOptions, serveUntilInterrupted } from "./serve";
import { setUp } from "./set-up";

export const start: Command = {
    name: "start",
    summary: "install, build or reuse the VM image, serve, print the address",
    help: `npm run drydock -- start [serve options]

Installs what is missing, builds the core of the VM image (once; later starts reuse it) and the page, serves them and prints the
address. Then it builds the packs that the served courses need, in the background and at low priority, Kubernetes last. Other packs are built when a
student first pulls them; before a class without a network, run \`npm run drydock -- image build --all\`.

Building needs Linux and root. After \`npm run drydock -- image use FOLDER|URL\` it builds nothing, and serves that image on any system.

In a checkout, \`npm start\` is short for it. It takes the options of \`serve\`; see \`npm run drydock -- serve --help\`.`,

    async run(argv) {
        const options = serveOptions(argv);
        // a misspelt folder is told before the long build
        const courses = [...(options.courses.length > 0 ? await readCourses(options.courses) : []), await ownCourse()];
        const builder = new Builder();
        if (await fixedImage()) return serveUntilInterrupted(options, builder);
        try {
            await setUp({ image: true, anyBase: true, page: true }, builder);
            const ofLessons = courses.flatMap(lessonsOf).flatMap(packsOfLesson);
            return await serveUntilInterrupted(options, builder, [...new Set([...ofLessons, ...GENERAL_PACKS])]);
        } finally {
            await builder.close();
        }
    },
};
