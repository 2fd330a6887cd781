/** Keeps the problems of one language's files marked while they are edited. */
import type * as Monaco from "monaco-editor/editor/editor.api";
import { language as readersLanguage } from "../translation/language.svelte";

/** Milliseconds without typing after which a file is checked. */
export const CHECK_AFTER_MILLISECONDS = 300;

/** `owner` names the marks; `find` gets the text of a file of that language. */
export function markProblems(
    monaco: typeof Monaco,
    language: string,
    owner: string,
    find: (text: string, model: Monaco.editor.ITextModel) => Monaco.editor.IMarkerData[],
): void {
    const follow = (model: Monaco.editor.ITextModel) => {
        if (model.getLanguageId() !== language) return;
        const look = () => {
            if (!model.isDisposed() && model.getLanguageId() === language)
                monaco.editor.setModelMarkers(model, owner, find(model.getValue(), model));
        };
        onPause(model, look);
        if (model.getValue().trim() !== "") look(); // an empty file is not an error yet
    };
    monaco.editor.getModels().forEach(follow);
    monaco.editor.onDidCreateModel(follow);
    monaco.editor.onDidChangeModelLanguage(({ model }) => {
        monaco.editor.setModelMarkers(model, owner, []);
        follow(model);
    });
}

/** Calls `look` whenever the student has stopped typing, until the model is disposed of. */
export function onPause(model: Monaco.editor.ITextModel, look: () => void): void {
    let timer: ReturnType<typeof setTimeout> | undefined;
    model.onDidChangeContent(() => {
        clearTimeout(timer);
        timer = setTimeout(look, CHECK_AFTER_MILLISECONDS);
    });
    // markers hold translated text
    const stop = readersLanguage.switched.listen(() => {
        if (model.getValue().trim() !== "") look();
    });
    model.onWillDispose(() => {
        clearTimeout(timer);
        stop();
    });
}

/** `from` and `to` are offsets in the model's text. */
export function rangeBetween(model: Monaco.editor.ITextModel, from: number, to: number): Monaco.IRange {
    const [start, end] = [model.getPositionAt(from), model.getPositionAt(to)];
    return {
        startLineNumber: start.lineNumber,
        startColumn: start.column,
        endLineNumber: end.lineNumber,
        endColumn: end.column,
    };
}
