/** Connects dockerfile-language-service to Monaco: diagnostics, completion and hover in Dockerfiles. */
import { DockerfileLanguageServiceFactory } from "dockerfile-language-service";
import "../../../shared/dockerfile-ast-patch";
import type { CompletionItem, Diagnostic, MarkupContent, Range, TextEdit } from "vscode-languageserver-types";
import type * as Monaco from "monaco-editor/editor/editor.api";
import { t } from "../../../shared/i18n/translate";
import { markProblems } from "./problems";

const LANGUAGE = "dockerfile";

/** The service counts from 0, Monaco from 1. */
function rangeOf({ start, end }: Range): Monaco.IRange {
    return {
        startLineNumber: start.line + 1,
        startColumn: start.character + 1,
        endLineNumber: end.line + 1,
        endColumn: end.character + 1,
    };
}

function textOf(documentation: string | MarkupContent | undefined): { value: string } | undefined {
    if (documentation === undefined) return undefined;
    return { value: typeof documentation === "string" ? documentation : documentation.value };
}

/** Only a name that the service gives back; it reads the text that is passed along. */
const document = { uri: "" };

const editOf = ({ range, newText }: TextEdit): Monaco.languages.TextEdit => ({ range: rangeOf(range), text: newText });

/** In Monaco's form, with a range that it does not use. */
const rejected = (): Monaco.languages.RenameLocation & Monaco.languages.Rejection => ({
    range: { startLineNumber: 1, startColumn: 1, endLineNumber: 1, endColumn: 1 },
    text: "",
    rejectReason: t("Only the names of build stages and variables can be renamed here."),
});

export function serveDockerfiles(monaco: typeof Monaco): void {
    const service = DockerfileLanguageServiceFactory.createLanguageService();
    service.setCapabilities({
        completion: { completionItem: { snippetSupport: true, documentationFormat: ["markdown"] } },
        hover: { contentFormat: ["markdown"] },
    });

    const markerOf = ({ range, severity, message }: Diagnostic): Monaco.editor.IMarkerData => ({
        ...rangeOf(range),
        message,
        severity: severity === 1 ? monaco.MarkerSeverity.Error : monaco.MarkerSeverity.Warning,
    });

    markProblems(monaco, LANGUAGE, "dockerfile-language-service", text => service.validate(text).map(markerOf));

    monaco.languages.registerCompletionItemProvider(LANGUAGE, {
        triggerCharacters: ["=", " ", "$", "-"],
        async provideCompletionItems(model, position) {
            const items = await service.computeCompletionItems(model.getValue(), {
                line: position.lineNumber - 1,
                character: position.column - 1,
            });
            const word = model.getWordUntilPosition(position);
            const fallback = new monaco.Range(
                position.lineNumber,
                word.startColumn,
                position.lineNumber,
                word.endColumn,
            );
            return { suggestions: items.map(item => suggestionOf(service.resolveCompletionItem(item), fallback)) };
        },
    });

    function suggestionOf(item: CompletionItem, fallback: Monaco.IRange): Monaco.languages.CompletionItem {
        const edit = item.textEdit as TextEdit | undefined;
        const snippet = item.insertTextFormat === 2;
        return {
            label: item.label,
            kind: snippet ? monaco.languages.CompletionItemKind.Snippet : monaco.languages.CompletionItemKind.Keyword,
            detail: item.detail,
            documentation: textOf(item.documentation),
            insertText: edit?.newText ?? item.insertText ?? item.label,
            insertTextRules: snippet ? monaco.languages.CompletionItemInsertTextRule.InsertAsSnippet : undefined,
            range: edit ? rangeOf(edit.range) : fallback,
            sortText: item.sortText,
        };
    }

    monaco.languages.registerHoverProvider(LANGUAGE, {
        provideHover(model, position) {
            const hover = service.computeHover(model.getValue(), {
                line: position.lineNumber - 1,
                character: position.column - 1,
            });
            const contents = hover?.contents;
            if (!contents || Array.isArray(contents)) return null;
            const text = typeof contents === "string" ? contents : contents.value;
            return { contents: [{ value: text }], range: hover.range && rangeOf(hover.range) };
        },
    });

    monaco.languages.registerDocumentFormattingEditProvider(LANGUAGE, {
        provideDocumentFormattingEdits: (model, { tabSize, insertSpaces }) =>
            service.format(model.getValue(), { tabSize, insertSpaces }).map(editOf),
    });

    // the names of build stages and variables
    monaco.languages.registerRenameProvider(LANGUAGE, {
        resolveRenameLocation(model, { lineNumber, column }) {
            const range = service.prepareRename(model.getValue(), { line: lineNumber - 1, character: column - 1 });
            if (!range) return rejected();
            return { range: rangeOf(range), text: model.getValueInRange(rangeOf(range)) };
        },
        provideRenameEdits(model, { lineNumber, column }, name) {
            const at = { line: lineNumber - 1, character: column - 1 };
            const edits = service.computeRename(document, model.getValue(), at, name);
            return {
                edits: edits.map(edit => ({ resource: model.uri, versionId: undefined, textEdit: editOf(edit) })),
            };
        },
    });
}
