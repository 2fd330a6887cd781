/** `grader OUT`: a folder that grades a project elsewhere. */
import { existsSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { packsOfFrozen } from "../../authoring/frozen/needs";
import { packsOfLesson } from "../../authoring/lesson-packs";
import { writeGrader } from "../../classroom/platforms/write-grader";
import { bundleForNode } from "../../hosting/portable/bundle-server";
import { pinnedRuntime } from "../../hosting/portable/runtimes/pinned";
import { pins } from "../../hosting/portable/runtimes/pins";
import { packOfImage } from "../../hosting/site/image/hub-part";
import { imageFiles } from "../../hosting/site/image/image-files";
import type { Content } from "../../hosting/site/site-options";
import { withNeeds } from "../../image/builder/packs/list";
import { readFrozen, verifyFrozen } from "../../image/headless/frozen/folder";
import { currentImage } from "../../image/store/current-image";
import { WORKER_SOURCE } from "../../machine/emulator/node/worker-source";
import { PREPARED_FOLDER } from "../../machine/machine";
import { lockText, partsOf } from "../../sandbox/internet/frozen/lock";
import { FROZEN_LOCK, frozenPartPath } from "../../shared/domain/frozen-paths";
import { DrydockError } from "../../shared/errors";
import { callerPath } from "../../shared/node/caller-path";
import { usage } from "../../shared/node/usage";
import type { Command } from "../command";
import { findProject } from "../find-project";
import { ensurePacks } from "../set-up";

export const grader: Command = {
    name: "grader",
    summary: "write a folder that grades a project on Gradescope, PrairieLearn or any Linux",
    help: `npm run drydock -- grader OUT --project ID --course FOLDER|FILE [--pack PACK]…

Writes a folder with the project's tests, the VM and Node.js. Its script \`grade\` works as \`check\` does, on Linux for x86-64,
without root, Docker or a network. It has the hidden items, so do not give it to students.

  --project ID          such as projects/shelf
  --course FOLDER|FILE  the course's folder or .drydock file
  --pack PACK           add a pack that the project does not require, but that students may use; may be repeated`,

    async run(args) {
        const text = { type: "string" } as const;
        const options = { project: text, course: text, pack: { ...text, multiple: true } } as const;
        const { values, positionals } = parseArgs({ args, allowPositionals: true, options });
        const [out] = positionals;
        if (out === undefined || positionals.length > 1 || values.project === undefined || values.course === undefined)
            throw usage("grader", "name one folder, and the project with --project and --course");
        if (existsSync(callerPath(out)) && (await readdir(callerPath(out)).catch(() => [out])).length > 0)
            throw new DrydockError("grader.exists", `${out} is there already.`, "Remove it, or choose another name.");
        const { lesson, course } = await findProject(values.project, values.course);
        const frozen = course && (await readFrozen(course));
        if (frozen) await verifyFrozen(frozen);
        const projects = frozen?.projects ?? [];
        const images = [...lesson.requires.images, ...projects.flatMap(({ catalogue }) => catalogue.images)];
        const packs = withNeeds([
            ...packsOfLesson(lesson),
            ...packsOfFrozen(projects),
            ...images.map(packOfImage),
            ...(values.pack ?? []),
        ]);
        await ensurePacks(packs);

        const { executable, licence } = await pinnedRuntime(pins["linux-x64"], console.error);
        const { id, files } = await imageFiles({ image: await currentImage(), packs });
        const entries = {
            "grader.mjs": join(import.meta.dirname, "../grader-main.ts"),
            "worker-entry.mjs": WORKER_SOURCE,
        };
        const parts = new Map<string, Content>([
            ...(await bundleForNode(entries)),
            ["node", executable],
            ["node-LICENSE.txt", licence],
            ["images/current", id],
        ]);
        for (const [path, content] of files)
            if (!path.startsWith(`${PREPARED_FOLDER}/`)) parts.set(`images/${id}/${path}`, content);
        if (projects.length > 0) parts.set(FROZEN_LOCK, lockText(projects));
        for (const { sha256 } of partsOf(projects))
            parts.set(frozenPartPath(sha256), { file: join(course!.folder, frozenPartPath(sha256)) });
        await writeGrader(callerPath(out), lesson, parts);
        console.log(`Wrote ${out}, with the packs ${packs.join(", ")}.\nTry it: ${join(out, "grade")} SUBMISSION`);
        return 0;
    },
};
