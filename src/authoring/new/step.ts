/** `new step`: appends a step to the three files of a lesson. */
import { readFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { suggestion } from "../../shared/text/closest";
import { DrydockError } from "../../shared/errors";
import { parseDocument } from "../../course/format/markdown/document";
import { decodeFile } from "../../course/format/read/decode";
import { LESSON_FILES } from "../../course/format/read/names";
import { tidy } from "../../course/format/read/tidy";
import { splitSolveScript } from "../../course/format/solve-script";
import { YamlFile } from "../../course/format/yaml/yaml-file";
import { lessonFolders } from "../../course/format/read/lesson-folders";
import type { Created } from "./create";
import { openCourse, requireId, taken } from "./place";
import { stepTexts, titleOf } from "../lint/skeletons";

/**
 * Rejects with "new.unknown-lesson", "new.bad-id", "new.exists", or "new.unreadable" if the lesson's files are such that
 * nothing can be appended; then nothing is written.
 */
export async function newStep(
    lesson: string,
    id: string,
    options: { course?: string; title?: string } = {},
): Promise<Created> {
    requireId(id, "a step");
    const { shown, folder, files } = await openCourse(options.course);
    const lessons = lessonFolders(files);
    const place = lessons.get(lesson);
    if (place === undefined)
        throw new DrydockError(
            "new.unknown-lesson",
            `The course in ${shown} has no lesson "${lesson}".`,
            suggestion(lesson, [...lessons.keys()]),
        );
    if (files.originOf(place))
        throw new DrydockError(
            "new.unknown-lesson",
            `The course in ${shown} takes "${lesson}" from another course, so it cannot add a step to it.`,
            "Replace one of its steps in remix.yaml, or copy its folder into the part.",
        );
    const onDisk = (name: string) => files.savedAs(`${place}/${name}`).slice("lessons/".length);
    // as they are on disk, so that nothing changes but their end
    const saved = new Map<string, string>();
    for (const name of LESSON_FILES.filter(one => files.has(`${place}/${one}`))) {
        const { text, remark } = decodeFile(await readFile(join(folder, onDisk(name))));
        if (remark)
            throw new DrydockError(
                "new.unreadable",
                `${shown}/${onDisk(name)}:${remark.line}: ${remark.message}`,
                remark.advice,
            );
        saved.set(name, text);
    }
    const changed = appended(
        name => saved.get(name) ?? "",
        id,
        options.title ?? titleOf(id),
        place.replace(/^lessons/, shown),
    );
    for (const [name, text] of Object.entries(changed)) await writeFile(join(folder, onDisk(name)), text);
    const names = Object.keys(changed).map(name => basename(onDisk(name)));
    return { folder: place.replace(/^lessons/, shown), files: names, lesson };
}

/** The three files with the step at their end, read back with the parser's own eyes before anything is written. */
function appended(text: (name: string) => string, id: string, title: string, shown: string): Record<string, string> {
    const before = { lesson: text("lesson.md"), checks: text("checks.yaml"), solve: text("solve.sh") };
    const steps = parseDocument(tidy("lesson.md", before.lesson)).steps.flatMap(step => step.id ?? []);
    if (steps.includes(id) || stepsIn(before.checks)?.includes(id))
        throw taken(`The lesson has a step "${id}" already.`, "Choose another id.");

    const texts = stepTexts(id, title, steps.at(-1));
    const after = {
        lesson: append(before.lesson, texts.lesson),
        checks: append(before.checks, texts.checks),
        solve: append(before.solve, texts.solve),
    };
    const unreadable = (name: string, advice: string) =>
        new DrydockError("new.unreadable", `No step can be appended to ${shown}/${name}.`, advice);
    const found = parseDocument(tidy("lesson.md", after.lesson)).steps.at(-1);
    if (found?.id !== id) throw unreadable("lesson.md", "Close the code block with which it ends.");
    if (!stepsIn(after.checks)?.includes(id))
        throw unreadable("checks.yaml", "Mend it first: npm run drydock -- lint says what is wrong with it.");
    if (splitSolveScript(after.solve).sections.at(-1)?.step !== id)
        throw unreadable("solve.sh", "Mend it first: npm run drydock -- lint says what is wrong with it.");
    return { "lesson.md": after.lesson, "checks.yaml": after.checks, "solve.sh": after.solve };
}

/** undefined: not a map of steps. */
function stepsIn(checks: string): string[] | undefined {
    const { value } = new YamlFile("checks.yaml", tidy("checks.yaml", checks));
    if (value === null) return []; // empty
    return typeof value === "object" && !Array.isArray(value) ? Object.keys(value) : undefined;
}

/** After an empty line, with the file's own line ends. */
function append(text: string, more: string): string {
    const ends = text.includes("\r\n") ? "\r\n" : "\n";
    const kept = text.trimEnd();
    return `${kept}${kept === "" ? "" : ends.repeat(2)}${more.replaceAll("\n", ends)}`;
}
