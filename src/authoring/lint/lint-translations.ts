/** Translations that students do not get: stale ones, and those that change more than words. */
import type { Problem } from "../../course/format/lesson";
import type { CourseFiles } from "../../course/format/read/course-files";
import { translatedFolders } from "../../course/format/translation/folders";
import { entriesOf, malformedLines, mistakeIn, poFiles, type PoFile } from "../../course/format/translation/po-files";
import { keyOf, sourceTexts } from "../../course/format/translation/source-texts";
import { languageTag } from "../../shared/i18n/best-language";

const UPDATE = "npm run drydock -- translate";

export function translationProblems(files: CourseFiles): Problem[] {
    return [...translatedFolders(files)].flatMap(([folder, own]) => {
        // a remix cannot correct another course's translations, and leaves out some of their sources on purpose
        if (files.originOf(folder)) return [];
        const found = poFiles(own);
        const current = new Set(found.length > 0 ? sourceTexts(own).map(keyOf) : []);
        return [
            ...[...own.keys()].flatMap(path => copyNote(folder, path)),
            ...found.flatMap(po => problemsOf(`${folder}/${po.path}`, po, current)),
        ];
    });
}

/** Other tools take "lesson.es.md" for a translation. */
function copyNote(folder: string, path: string): Problem[] {
    const name = /^(?:lesson|checks|part|course|glossary)[._-]([a-z]{2}(?:[_-]\w+)?)\.(?:md|ya?ml)$/i.exec(path)?.[1];
    const language = name && languageTag(name);
    if (!language) return [];
    return [
        {
            file: `${folder}/${path}`,
            line: 1,
            code: "lesson.translated-copy",
            message: "This file is not read: a translation is a PO file, not a copy of the lesson.",
            advice: `Run \`${UPDATE} ${language}\`, and move the paragraphs into translations/${language}.po.`,
            note: true,
        },
    ];
}

function problemsOf(file: string, { language, content }: PoFile, current: ReadonlySet<string>): Problem[] {
    const lines = content.split(/\r?\n/);
    if (language === undefined) {
        const message = "This file is not read, because its name is not a language tag.";
        return [{ file, line: 1, code: "lesson.bad-translation", message, advice: "Name it as in es.po or zh-CN.po." }];
    }
    const malformed = malformedLines(content).map(line => ({
        file,
        line,
        code: "lesson.bad-translation",
        message: "This line is not in the PO format.",
        advice: 'Put the text in double quotes, and write a quote in it as \\".',
    }));
    if (malformed.length > 0) return malformed;
    return entriesWithLines(lines).flatMap(({ line, ...entry }): Problem[] => {
        if (entry.fuzzy || !current.has(keyOf(entry)))
            return [
                {
                    file,
                    line,
                    code: "lesson.stale-translation",
                    message: `The source of this translation has changed, so students see the source: "${entry.text.slice(0, 60)}${entry.text.length > 60 ? "…" : ""}"`,
                    advice: entry.fuzzy
                        ? 'Correct the translation, and remove its "fuzzy" flag.'
                        : `Run \`${UPDATE} ${language}\`, and correct the entries that it marks as fuzzy.`,
                    note: true,
                },
            ];
        const message = mistakeIn(entry);
        const advice = "Keep code, links and variables as in the source. Until then, students see the source.";
        return message === undefined ? [] : [{ file, line, code: "lesson.bad-translation", message, advice }];
    });
}

/** The parser gives no lines, so each entry is parsed by itself. One ends before the first line after its msgstr that is no string. */
function entriesWithLines(lines: readonly string[]): (ReturnType<typeof entriesOf>[number] & { line: number })[] {
    let start = 0;
    return lines.flatMap((text, index) => {
        if (!/^\s*msgstr\b/.test(text)) return [];
        let end = index + 1;
        while (/^\s*"/.test(lines[end] ?? "")) end++;
        const own = lines.slice(start, end).join("\n");
        start = end;
        return entriesOf(`msgid ""\nmsgstr ""\n\n${own}`).flatMap(entry =>
            entry.text === "" ? [] : { ...entry, line: index + 1 },
        );
    });
}
