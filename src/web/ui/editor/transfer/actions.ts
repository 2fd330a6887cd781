/** Adding and downloading files, with what the student is asked and told. Loaded when it is first used. */
import { DrydockError } from "../../../../shared/errors";
import { add, planAddition, type Addition, type Origin } from "../../../../course/workspace/transfer/add-files";
import { select, type Selection } from "../../../../course/workspace/transfer/incoming";
import { readZip } from "../../../../course/workspace/transfer/read-zip";
import { writeZip } from "../../../../course/workspace/transfer/write-zip";
import { WORKSPACE, type Workspace } from "../../../../course/workspace/workspace";
import { plural } from "../../common/format";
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
    const source = isZip ? first.name : loose ? "Your selection" : "The folder";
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
            title: `Replace ${plural(replaced.length, "file")}?`,
            text: `Already in the workspace, with different content: ${somePaths(replaced)}. What you replace moves to the folder ${aside}.`,
            yes: "Replace",
            no: "Cancel",
        });
        if (!sure) return;
    }
    try {
        await add(workspace, addition, done => parts.onProgress(done, files.length));
    } finally {
        await editor.refresh();
    }
    for (const [path, text] of texts) await editor.propose(path, text, `Replace ${path}`);
    if (files.length + folders.length > 0 || texts.size === 0) {
        const guessed = zip?.guessed.find(path => selection.files.some(file => file.path === path));
        const more = remarks(selection, addition, guessed);
        const time = more.length > 0 ? LONG_SHOWN_MILLISECONDS : undefined;
        notices.say([outcome(selection, addition), ...more].join(" "), undefined, time);
    }
    if (selection.links.length > 0)
        notices.problem(
            `Links cannot be added: ${somePaths(selection.links)}.`,
            "Create them in the terminal with ln -s, or put copies in their place.",
        );
}

export async function download({ workspace, editor, notices, onProgress }: TransferParts): Promise<void> {
    await editor.saveAll();
    const listing = await workspace.list();
    const { file, files, leftOut, skipped } = await writeZip(listing, onProgress);
    saveBlob(file.name, file);
    const more = [
        leftOut.length > 0 && `Left out: ${leftOut.join(", ")}. Install the dependencies again on your computer.`,
        !listing.fromGuest && "The machine is not running, so files that exist only there are missing.",
    ].filter(sentence => sentence !== false);
    const time = more.length > 0 ? LONG_SHOWN_MILLISECONDS : undefined;
    notices.say([`Downloaded ${file.name} with ${plural(files, "file")}.`, ...more].join(" "), undefined, time);
    if (skipped.length > 0)
        notices.problem(
            `${file.name} lacks ${somePaths(skipped)}.`,
            "It cannot hold links, special files, or files that were deleted meanwhile. Create them again on your computer.",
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

function outcome(selection: Selection, { files, folders, into }: Addition): string {
    if (files.length + folders.length === 0)
        return selection.files.length > 0 ? "The workspace already has these files." : "There are no files to add.";
    const what = files.length > 0 ? plural(files.length, "file") : plural(folders.length, "folder");
    const parent = files.length > 0 && into !== "" ? `${WORKSPACE}/${into}` : WORKSPACE;
    return `Added ${what} to ${parent}.`;
}

function remarks({ leftOut }: Selection, { replaced, aside }: Addition, guessed: string | undefined): string[] {
    return [
        replaced.length > 0 && `What they replaced is in ${aside}.`,
        leftOut.length > 0 && `Left out: ${leftOut.join(", ")}.`,
        leftOut.some(name => name !== ".git") && "Install the dependencies here, or in your Dockerfile.",
        guessed !== undefined && `The zip does not state the encoding of its names, so check those like "${guessed}".`,
    ].filter(sentence => sentence !== false);
}
