/** `npm run drydock -- class` */
import { parseArgs } from "node:util";
import { classFlags, classFlagsHelp, classSettings } from "./options";
import { restore } from "./restore";
import { saveMemory } from "./save-memory";
import { verifierFor, verifyFlags, verifyHelp, verifyIntro } from "./verifier";
import type { Command } from "../../command";
import { mirrorFlags, mirrorHelp, mirrorSettings } from "../../mirror";
import { sandboxServerFlags, sandboxServerHelp, sandboxSettings } from "../../sandboxes";
import { publishFlags, publishHelp, publishSettings } from "../../publishing/options";

export const classCommand: Command = {
    name: "class",
    summary: "run a class on this network: saved work, a live board and a gradebook",
    help: `npm run drydock -- class [--course FOLDER]… [--data FOLDER] [--roster FILE] [--cert FILE --key FILE] [options]

Serves Drydock to a room, and saves the progress and files of the students who join. It prints their address with a QR code and
a join code, and a secret link to your board. It needs no internet; run \`image build --all\` beforehand if the room has none.

${verifyIntro}

  --course FOLDER   serve the course in this folder beside Drydock's own; may be repeated. One with "exam: true" in its
                    course.yaml stays hidden until a student starts an exam that you schedule on the board
${publishHelp}
${verifyHelp}
${classFlagsHelp}

${mirrorHelp}

${sandboxServerHelp}`,

    async run(argv) {
        const { values } = parseArgs({
            args: argv,
            options: {
                ...classFlags,
                ...verifyFlags,
                ...publishFlags,
                ...mirrorFlags,
                ...sandboxServerFlags,
                course: { type: "string", multiple: true },
            },
        });
        const settings = classSettings(values);
        if (values.restore !== undefined) return restore(values.restore, settings);
        const mirror = mirrorSettings("class", values);
        const sandboxes = sandboxSettings("class", values);
        const openVerifier = verifierFor(values, sandboxes, mirror);
        if (!sandboxes) saveMemory(); // a gateway needs the speed
        const { runInPackage } = await import("./in-package");
        await runInPackage(settings, values.course, publishSettings(values), mirror, sandboxes, openVerifier);
        return 0;
    },
};
