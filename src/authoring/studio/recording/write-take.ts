/** Writes a take into the lesson's own files. */
import { hostOfTerminal } from "../../../course/format/cluster-setup/cluster";
import { asText } from "../../../course/format/file-tree";
import type { Lesson } from "../../../course/format/lesson";
import { idFrom } from "../../../course/format/new-ids";
import { parseSolveLine } from "../../../course/format/solve-script";
import { appendInYaml } from "../../../course/format/yaml/edit-yaml";
import { canonicalImage } from "../../../shared/domain/image-reference";
import type { DraftFiles } from "../../../shared/storage/saved-drafts";
import { shellWord } from "../../../shared/text/shell-word";
import type { BundledImage } from "../../lint/lint";
import { usedImages } from "../../lint/lint-images";
import type { Edits } from "../drafts/draft";
import { LessonEdit } from "../lessons/lesson-edit";
import { courseFilesOf } from "../lessons/outline";
import { lessonProblems, readLesson } from "../lessons/read-lesson";
import { insertStep } from "../lessons/steps";
import { lineOf } from "./blocks";
import { draftStep, incomplete, linesIn } from "./draft-step";
import { isEndless, replayed, type Action, type Take } from "./take";

export interface TakeContext {
    files: DraftFiles;
    lesson: Lesson;
    bundled: readonly BundledImage[];
    /** The code with which the step's checks refused a wrong way. */
    failure?: string | undefined;
}

/** How many steps come before the take. A new step whose successor is gone comes last. */
export function indexOfTake({ kind, step }: Pick<Take, "kind" | "step">, { steps }: Lesson): number {
    const index = kind === "setup" ? 0 : steps.findIndex(({ id }) => id === step);
    if (index < 0 && kind !== "step")
        throw incomplete(`The lesson no longer has the step "${step}".`, "Bring it back, or discard the recording.");
    return index < 0 ? steps.length : index;
}

/** Throws "studio.incomplete" and "yaml.not-editable". */
export function writeTake(take: Take, { files, lesson, bundled, failure }: TakeContext): Edits {
    const edit = new LessonEdit(files, take.folder);
    const index = indexOfTake(take, lesson);
    const actions = withoutStartFiles(edit, take);
    if (take.kind === "setup") addSetup(edit, actions, lesson);
    else if (replayed(actions).length === 0)
        throw incomplete("Nothing is left for a student to do.", "Keep a file, or a command that exits by itself.");
    else if (take.title.trim() === "") throw incomplete("The recording has no title.", "Give it one.");
    else if (take.kind === "step") {
        const id = idFrom(
            take.title,
            "step",
            one => one in Object.prototype || lesson.steps.some(step => step.id === one),
        );
        const { prose, fields, answers } = draftStep(take, actions, lesson, index);
        const solve = [...answers, ...solution(edit, actions, lesson, id, false)];
        insertStep(edit, lesson, index, { id, title: take.title.trim(), prose, fields, solve });
    } else {
        if (take.kind === "wrong" && failure === undefined)
            throw incomplete("The checks have not refused this way.", "Tighten them under Edit, then press Replay.");
        const { id, solve } = lesson.steps[index]!;
        const answers = solve.filter(line => parseSolveLine(line)?.kind === "answer");
        const run = [...answers, ...solution(edit, actions, lesson, `${id}-${take.kind}`, true)];
        const way = {
            name: take.title.trim(),
            run,
            ...(take.kind === "wrong" && { code: failure, undo: linesIn(take.undo) }),
        };
        edit.change("checks.yaml", text => appendInYaml(text, [id, take.kind === "wrong" ? "wrong" : "accepts"], way));
    }
    requireImages(edit, lesson, bundled);
    if (readLesson(edit.files, take.folder)?.steps.length !== lesson.steps.length + Number(take.kind === "step")) {
        const problem = lessonProblems(edit.files, take.folder, bundled).find(({ note }) => !note);
        throw incomplete(
            `The lesson could not be read with this recording. ${problem?.message ?? ""}`,
            problem?.advice ?? "Check its text for headings.",
        );
    }
    return edit.edits;
}

/** Writes the start files, and returns the other actions that are kept. */
function withoutStartFiles(edit: LessonEdit, { actions, kind }: Take): Action[] {
    const others: Action[] = [];
    for (const action of actions.filter(({ isKept }) => isKept)) {
        if (action.kind === "command") others.push(action);
        else if (kind === "setup" || action.isStartFile) edit.put(`start/${action.path}`, action.content);
        else if (/[\s`]/.test(action.path) || asText(action.content)?.includes("\0") !== false)
            throw incomplete(
                `A step cannot save ${action.path}: only text, and no name with a space or a backtick.`,
                "Make it a start file, or untick it.",
            );
        else others.push(action);
    }
    return others;
}

/** One entry for the commands of each terminal in turn, so that a `cd` or a variable lasts. */
function addSetup(edit: LessonEdit, actions: readonly Action[], { cluster }: Lesson): void {
    const scripts: { terminal: number; lines: string[] }[] = [];
    // a setup has no terminal, so it cannot open a shell either
    const commands = actions.filter(action => action.kind === "command").filter(action => !isEndless(action));
    for (const { terminal, command, code } of commands) {
        if (scripts.at(-1)?.terminal !== terminal) scripts.push({ terminal, lines: [] });
        scripts.at(-1)!.lines.push(code === 0 ? command : `! ${command}`);
    }
    for (const { terminal, lines } of scripts) {
        const script = (lines.length > 1 ? ["set -e", ...lines] : lines).join("\n");
        const host = hostOfTerminal(cluster, terminal);
        edit.header(yaml =>
            appendInYaml(yaml, ["prepare", "run"], host ? `on ${host} sh -c ${shellWord(script)}` : script),
        );
    }
}

/** Each version of a file goes into a folder of solution/ that is named after `owner`. */
function solution(
    edit: LessonEdit,
    actions: readonly Action[],
    lesson: Lesson,
    owner: string,
    isSingle: boolean,
): string[] {
    return replayed(actions).map(action => {
        if (action.kind === "command") return lineOf(action, lesson, isSingle);
        const folder = idFrom(
            owner,
            owner,
            one => edit.has(`solution/${one}/${action.path}`) || edit.has(`solution/${one}`),
        );
        edit.put(`solution/${folder}/${action.path}`, action.content);
        return `#: save ${folder}/${action.path} as ${action.path}`;
    });
}

/** A site and an offline download hold the images that a lesson requires. */
function requireImages(edit: LessonEdit, { requires }: Lesson, bundled: readonly BundledImage[]): void {
    const own = courseFilesOf([...edit.files].filter(([path]) => path.startsWith(`${edit.folder}/`)));
    const ofPods = [...own.values()].flatMap(text =>
        typeof text === "string" ? [...text.matchAll(/(?:--image[= ]|\bimage: )["']?([\w./:-]+)/g)] : [],
    );
    const uses = [
        ...usedImages(`lessons/${edit.folder}`, own),
        ...ofPods.map(([, ref]) => ({ ref: ref!, needed: false })),
    ];
    const here = new Set(bundled.map(({ ref }) => canonicalImage(ref)));
    const required = [...requires.images];
    for (const { ref, needed } of uses) {
        const name = canonicalImage(ref);
        // the parser wants a Dockerfile's base image as it is spelled there
        if (needed ? required.includes(ref) : !here.has(name) || required.map(canonicalImage).includes(name)) continue;
        required.push(ref);
        edit.header(yaml => appendInYaml(yaml, ["requires", "images"], ref));
    }
}
