/** `class` in a portable folder. */
import { parseArgs } from "node:util";
import { embedOriginsOf } from "../../../hosting/server/security/embedding";
import { siteServerOptions } from "../../../hosting/site/serve-folder";
import type { Command } from "../../command";
import { embedFlags, portableEmbedHelp } from "../../publishing/embed-option";
import { classFlags, classFlagsHelp, classSettings } from "./options";
import { restore } from "./restore";
import { saveMemory } from "./save-memory";

export const classInSite = (folder: string): Command => ({
    name: "class",
    summary: "run a class from this folder: saved work, a live board and a gradebook",
    help: `npm run drydock -- class [--data FOLDER] [--roster FILE] [--cert FILE --key FILE] [options]

Serves the site in this folder to a room, and saves the progress and files of the students who join. It prints their address with
a QR code and a join code, and a secret link to your board. The class's start files run this command, and pass their options on.

This folder cannot replay work, so the marks of challenges are held until you accept or override them on the board.

  --exam FILE       a packed course with "exam: true", for the exams that you schedule on the board; may be repeated
  --no-verify       count challenges outside exams as students' browsers report them, which can be forged
${portableEmbedHelp}
${classFlagsHelp}`,

    async run(argv) {
        const { values } = parseArgs({
            args: argv,
            options: { ...classFlags, ...embedFlags, exam: { type: "string", multiple: true } },
        });
        if (values.restore !== undefined) return restore(values.restore, classSettings(values));
        const embedOrigins = embedOriginsOf(values["embed-origin"]);
        saveMemory();
        const { runClass } = await import("./run");
        const exams = await (await import("./exam-files")).readExamFiles(values.exam ?? []);
        await runClass({ ...classSettings(values), exams }, { ...(await siteServerOptions(folder)), embedOrigins });
        return 0;
    },
});
