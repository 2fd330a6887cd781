/** Adding and downloading files, with what the student is asked and told. Loaded when it is first used. */
import { DrydockError } from "../../../../shared/errors";
import { list, msg, sentences, type Message } from "../../../../shared/i18n/message";
import { t, translate } from "../../../../shared/i18n/translate";
import { add, planAddition, type Addition, type Origin } from "../../../../course/workspace/transfer/add-files";
import { select, type Selection } from "../../../../course/workspace/transfer/incoming";
import { readZip } from "../../../../course/workspace/transfer/read-zip";
import { writeZip } from "../../../../course/workspace/transfer/write-zip";
import { WORKSPACE, type Workspace } from "../../../../course/workspace/workspace";
import { LONG_SHOWN_MILLISECONDS, type Notices } from "../../common/notices.svelte";
import type { Question } from "../../common/question.svelte";
import { saveBlob } from "../../common/save-file";
import type { Editor } from "../editor.svelte";
import { somePaths, textOf } from "../text";
import { entriesOf, type Picked } from "./picked";

export interface TransferParts {
    workspace: Workspace;
    editor: Editor;
    notices: Notices;
    question: Question;
    /** In files. */
    onProgress: (done: number, total: number) => void;
}

/** `folder`: where loose files go. */
export async function addPicked(parts: TransferParts, picked: readonly Picked[], folder: string): Promise<void> {
    const { workspace, editor, notices, question } = parts;
    const loose = picked.every(one => one instanceof File && !one.webkitRelativePath);
    const [first] = picked;
    const isZip = loose && picked.length === 1 && first instanceof File && /\.zip$/i.test(first.name);
    const zip = isZip ? await readZip(first, navigator.languages) : undefined;
    const origin: Origin = zip ? { kind: "zip" } : loose ? { kind: "files", folder } : { kind: "folder" };
    const source = isZip ? first.name : loose ? msg("Your selection") : msg("The folder");
    const selection = await select(zip?.entries ?? entriesOf(picked), source, { withHistory: true });
    await editor.saveAll();
    const planned = await planAddition(workspace, selection, origin);
    const texts = origin.kind === "files" ? await replacedTexts(workspace, planned) : new Map<string, string>();
    const addition = {
        ...planned,
        files: planned.files.filter(({ path }) => !texts.has(path)),
        replaced: planned.replaced.filter(path => !texts.has(path)),
    };
    const { files, folders, replaced, aside } = addition;
    if (replaced.length > 0) {
        const sure = await question.ask({
            title: t("Replace {count, plural, one {# file} other {# files}}?", { count: replaced.length }),
            text: t(
                "Already in the workspace, with different content: {paths}. What you replace moves to the folder {folder}.",
                { paths: somePaths(replaced), folder: aside },
            ),
            yes: t("Replace"),
            no: t("Cancel"),
        });
        if (!sure) return;
    }
    try {
        await add(workspace, addition, done => parts.onProgress(done, files.length));
    } finally {
        await editor.refresh();
    }
    for (const [path, text] of texts) await editor.propose(path, text, t("Replace {path}", { path }));
    if (files.length + folders.length > 0 || texts.size === 0) {
        const guessed = zip?.guessed.find(path => selection.files.some(file => file.path === path));
        const more = remarks(selection, addition, guessed);
        const time = more.length > 0 ? LONG_SHOWN_MILLISECONDS : undefined;
        notices.say(translate(sentences(outcome(selection, addition), ...more)), undefined, time);
    }
    if (selection.links.length > 0)
        notices.problem(
            t("Links cannot be added: {paths}.", { paths: somePaths(selection.links) }),
            t("Create them in the terminal with ln -s, or put copies in their place."),
        );
}

export async function download({ workspace, editor, notices, onProgress }: TransferParts): Promise<void> {
    await editor.saveAll();
    const listing = await workspace.list();
    const { file, files, leftOut, skipped } = await writeZip(listing, onProgress);
    saveBlob(file.name, file);
    const more = [
        leftOut.length > 0 &&
            msg("Left out: {paths}. Install the dependencies again on your computer.", {
                paths: list(leftOut, "commas"),
            }),
        !listing.fromGuest && msg("The machine is not running, so files that exist only there are missing."),
    ].filter(sentence => sentence !== false);
    const time = more.length > 0 ? LONG_SHOWN_MILLISECONDS : undefined;
    const done = msg("Downloaded {name} with {count, plural, one {# file} other {# files}}.", {
        name: file.name,
        count: files,
    });
    notices.say(translate(sentences(done, ...more)), undefined, time);
    if (skipped.length > 0)
        notices.problem(
            t("{name} lacks {paths}.", { name: file.name, paths: somePaths(skipped) }),
            t(
                "It cannot hold links, special files, or files that were deleted meanwhile. Create them again on your computer.",
            ),
        );
}

/** New texts, by path, for loose files that replace a text: the editor shows the difference, and can undo it. */
async function replacedTexts(workspace: Workspace, { files, replaced }: Addition): Promise<Map<string, string>> {
    const texts = new Map<string, string>();
    for (const { path, bytes } of files.filter(file => replaced.includes(file.path)))
        try {
            textOf(path, await workspace.read(path));
            texts.set(path, textOf(path, bytes));
        } catch (thrown) {
            if (!(thrown instanceof DrydockError)) throw thrown; // otherwise one of the two is no text
        }
    return texts;
}

function outcome(selection: Selection, { files, folders, into }: Addition): Message {
    if (files.length + folders.length === 0)
        return selection.files.length > 0
            ? msg("The workspace already has these files.")
            : msg("There are no files to add.");
    const folder = files.length > 0 && into !== "" ? `${WORKSPACE}/${into}` : WORKSPACE;
    return files.length > 0
        ? msg("Added {count, plural, one {# file} other {# files}} to {folder}.", { count: files.length, folder })
        : msg("Added {count, plural, one {# folder} other {# folders}} to {folder}.", {
              count: folders.length,
              folder,
          });
}

function remarks({ leftOut }: Selection, { replaced, aside }: Addition, guessed: string | undefined): Message[] {
    return [
        replaced.length > 0 && msg("What they replaced is in {folder}.", { folder: aside }),
        leftOut.length > 0 && msg("Left out: {paths}.", { paths: list(leftOut, "commas") }),
        leftOut.some(name => name !== ".git") && msg("Install the dependencies here, or in your Dockerfile."),
        guessed !== undefined &&
            msg('The zip does not state the encoding of its names, so check those like "{path}".', { path: guessed }),
    ].filter(sentence => sentence !== false);
}
