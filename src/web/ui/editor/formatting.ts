/** Formats a file on demand: Shift+Alt+F, or "Format Document" in the context menu. */
import type * as Monaco from "monaco-editor/editor/editor.api";
import { formattedLanguages, formatText } from "./formatters";

/** `onFailure` is called with a DrydockError. */
export function serveFormatting(monaco: typeof Monaco, onFailure: (thrown: unknown) => void): void {
    for (const language of formattedLanguages)
        monaco.languages.registerDocumentFormattingEditProvider(language, {
            async provideDocumentFormattingEdits(model, options) {
                try {
                    const text = await formatText(language, model.getValue(), options);
                    return [{ range: model.getFullModelRange(), text }];
                } catch (thrown) {
                    onFailure(thrown);
                    return [];
                }
            },
        });
}
