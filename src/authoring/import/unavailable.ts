/** Dockerfiles that start from an image which the sandbox lacks. The linter takes those in start/ and solution/ for buildable. */
import { baseImages } from "../../course/format/requirements/base-images";
import { saveLine, type LessonDraft } from "./draft";
import { addFile } from "./lesson-files";

/**
 * The student's go to prepare/, which puts them into the workspace all the same; the solution's are saved from another name.
 * `images`: those that the lesson can require.
 */
export function setAside(draft: LessonDraft, images: readonly string[]): void {
    for (const [path, content] of [...draft.files]) {
        const [, folder, below] = /^(start|solution)\/((?:.*\/)?(?:[^/]*\.)?Dockerfile[^/]*)$/.exec(path) ?? [];
        if (below === undefined || typeof content !== "string") continue;
        if (baseImages(content).every(({ ref }) => images.includes(ref))) continue;
        draft.files.delete(path);
        if (folder === "start") {
            // the linter knows these two folders at any depth
            const source = `workspace/${below}`.replace(/\/(start|solution)(?=\/)/g, "/$1-files");
            draft.scene ??= { files: {}, run: [], hidden: false };
            draft.scene.files[below] = addFile(draft.files, "prepare", source, content);
            continue;
        }
        const from = addFile(draft.files, "solution", `${below.replaceAll("Dockerfile", "dockerfile")}.txt`, content);
        for (const step of draft.steps)
            for (const save of step.saves.filter(one => one.from === below)) {
                step.solve = step.solve.map(line => (line === saveLine(save) ? saveLine({ ...save, from }) : line));
                save.from = from;
            }
    }
}
