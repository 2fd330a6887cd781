/** Teaches Monaco a lesson's files. */
import type * as Monaco from "monaco-editor/editor/editor.api";
import { jsonSchemaOf, type SchemaName } from "../../../../authoring/lint/json-schema";
import type { Problem } from "../../../../course/format/lesson";
import { isParsedName, standardPath } from "../../../../course/format/read/names";
import type { Stop } from "../../../../shared/async/lifetime";
import type { FileSchema } from "../../editor/yaml-language";
import { completionsAt } from "./front-matter";

const schemaFor = (name: SchemaName, files: RegExp): FileSchema => ({
    name,
    schema: jsonSchemaOf(name),
    applies: path => isParsedName(path) && files.test(standardPath(path)),
});

export const lessonSchemas: readonly FileSchema[] = [
    schemaFor("checks", /(checks|hidden)\.yaml$/),
    schemaFor("part", /part\.yaml$/),
    schemaFor("glossary", /glossary\.yaml$/),
    schemaFor("remix", /remix\.yaml$/),
    schemaFor("course", /course\.yaml$/),
];

export function completeFrontMatter(monaco: typeof Monaco): Stop {
    const schema = jsonSchemaOf("lesson");
    const provider = monaco.languages.registerCompletionItemProvider("markdown", {
        provideCompletionItems(model, position) {
            const { startColumn, endColumn } = model.getWordUntilPosition(position);
            const range = new monaco.Range(position.lineNumber, startColumn, position.lineNumber, endColumn);
            const found = completionsAt(model.getValue().slice(0, model.getOffsetAt(position)), schema);
            return {
                suggestions: found.map(one => ({ ...one, range, kind: monaco.languages.CompletionItemKind.Property })),
            };
        },
    });
    return () => provider.dispose();
}

export function markProblems(
    monaco: typeof Monaco,
    model: Monaco.editor.ITextModel,
    problems: readonly Problem[],
): void {
    const markers = problems.map(({ line: wanted, column, message, advice, code, note }) => {
        const line = Math.max(1, Math.min(wanted, model.getLineCount()));
        return {
            severity: note ? monaco.MarkerSeverity.Warning : monaco.MarkerSeverity.Error,
            message: `${message}\n${advice}`,
            code,
            startLineNumber: line,
            startColumn: column ?? model.getLineFirstNonWhitespaceColumn(line),
            endLineNumber: line,
            endColumn: model.getLineMaxColumn(line),
        };
    });
    monaco.editor.setModelMarkers(model, "lint", markers);
}
