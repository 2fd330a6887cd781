/** Adds to a remix the lessons that its parts list, with its changes, and the terms that they link to. */
import { translatedFolders } from "../translation/folders";
import { TRANSLATIONS } from "../translation/paths";
import { sourceTexts } from "../translation/source-texts";
import { poFiles, shownEntries, writeEntries } from "../translation/po-files";
import { suggestion } from "../../../shared/text/closest";
import { textOf, type FileContent } from "../file-tree";
import { readGlossary } from "../glossary/read-glossary";
import { linkedTerms } from "../glossary/terms";
import { writeGlossary } from "../glossary/write-glossary";
import { COURSE_FILE, readCourseFile } from "../parse/course-file";
import { startFiles } from "../parse/start-from";
import { YamlTemplate } from "../publish/yaml-template";
import type { CourseFiles } from "../read/course-files";
import { lessonFolders } from "../read/lesson-folders";
import { BORROWED, REMIX_FILE } from "../read/names";
import { YamlFile } from "../yaml/yaml-file";
import { isFields } from "../yaml/yaml-shape";
import { LessonCopy } from "./lesson-copy";
import { lessonNotes, stepNote } from "./prerequisites";
import type { Change, Remix } from "./schema";

type Files = ReadonlyMap<string, FileContent>;

interface Listed {
    id: string;
    /** The part.yaml that lists it, and where. */
    file: string;
    line: number;
}

const GLOSSARY = "lessons/glossary.yaml";

/** In each part's order. The parser reports a part.yaml that has mistakes. */
export function listedLessons(files: Files): Listed[] {
    return [...files.keys()]
        .filter(file => /^lessons\/[^/]+\/part\.yaml$/.test(file))
        .flatMap(file => {
            const yaml = new YamlFile(file, textOf(files.get(file)));
            const ids: unknown = isFields(yaml.value) && yaml.value.lessons;
            return (Array.isArray(ids) ? ids : []).flatMap((id: unknown, index) =>
                typeof id === "string" ? { id, file, line: yaml.lineOf(["lessons", index]) } : [],
            );
        });
}

export const filesBelow = (files: Files, folder: string): Map<string, FileContent> =>
    new Map(
        [...files].flatMap(([path, content]) =>
            path.startsWith(`${folder}/`) ? [[path.slice(folder.length + 1), content] as const] : [],
        ),
    );

/** `source`: the other course's files. Mistakes go to `files.problems`. A lesson of the remix's own wins over the source's. */
export function borrowLessons(files: CourseFiles, remix: Remix, source: Files): void {
    const { yaml, changes, from } = remix;
    const known = yaml.problems.length;
    const [own, offered] = [lessonFolders(files), lessonFolders(source)];
    const listed = mayPublish(files, remix, source) ? listedLessons(files).filter(({ id }) => !own.has(id)) : undefined;
    const borrowed = listed?.filter(({ id }) => offered.has(id)) ?? [];
    const present = new Set([...own.keys(), ...borrowed.map(({ id }) => id)]);
    for (const { id, ...place } of listed?.filter(one => !present.has(one.id)) ?? [])
        files.problems.push({
            ...place,
            code: "lesson.unknown-lesson",
            message: `Neither this course nor ${from} has a lesson "${id}".`,
            advice: suggestion(id, [...own.keys(), ...offered.keys()]),
        });
    for (const id of Object.keys(changes))
        if (listed && !listed.some(one => one.id === id))
            yaml.note(
                ["changes", id],
                "lesson.unused-change",
                `No part takes "${id}" from ${from}, so these changes have no effect.`,
                'List it below "lessons:" in a part.yaml, or remove them.',
            );

    const isDead = (address: string): boolean => {
        const [, id, step = ""] = /^lesson:([^#]*)(?:#(.*))?/.exec(address) ?? [];
        return id !== undefined && (!present.has(id) || changeOf(remix, id)?.without.includes(step) === true);
    };
    const order = lessonOrder(files, own);
    for (const { id, file, line } of borrowed) {
        const copy = new LessonCopy(filesBelow(source, offered.get(id)!));
        const change = changeOf(remix, id);
        for (const note of lessonNotes(id, copy, order, remix.assumes))
            files.problems.push({ ...note, file, line, note: true });
        if (change) applyChange(copy, id, change, files, remix);
        copy.unlink(isDead);
        detach(copy, offered.get(id)!, source, offered, present);
        const folder = file.replace(/part\.yaml$/, BORROWED + id.replace("/", "."));
        const place = change ? { file: REMIX_FILE, line: yaml.lineOf(["changes", id]) } : { file, line };
        files.borrow(folder, copy.files, { id, ...place });
    }
    borrowTerms(files, source);
    files.problems.push(...yaml.problems.slice(known));
}

/** `own`: the folders of the remix's own lessons, which follow those that their part lists. */
function lessonOrder(files: Files, own: ReadonlyMap<string, string>): string[] {
    const places = [...listedLessons(files).map(({ id, file }) => [id, file] as const), ...own];
    const partOf = (path: string): string => path.split("/")[1]!;
    return places.sort(([, one], [, other]) => partOf(one).localeCompare(partOf(other), "en")).map(([id]) => id);
}

const changeOf = ({ changes }: Remix, id: string): Change | undefined =>
    Object.hasOwn(changes, id) ? changes[id] : undefined;

/** A remix must not publish what its source keeps from students. */
function mayPublish(files: Files, { yaml, from }: Remix, source: Files): boolean {
    const [ours, theirs] = [files, source].map(one => readCourseFile(one, []));
    const refuse = (message: string, advice: string): false => {
        yaml.problem(["from"], "lesson.remix-reveals", message, advice);
        return false;
    };
    if (source.has(COURSE_FILE) && !theirs)
        return refuse(`The course.yaml of ${from} has mistakes.`, "Lint that course, and correct them first.");
    const lacking = (["exam", "withholdSolutions"] as const).find(field => theirs?.[field] && !ours?.[field]);
    return (
        lacking === undefined ||
        refuse(`${from} has "${lacking}: true", but this course does not.`, "Add that line to your course.yaml.")
    );
}

function applyChange(
    copy: LessonCopy,
    id: string,
    { without, replace }: Change,
    files: Files,
    { yaml, assumes }: Remix,
): void {
    const steps = copy.steps.flatMap(step => step.id ?? []);
    // a note, so that an upgrade which removes a step does not take the course down
    const exists = (step: string, path: readonly (string | number)[]): boolean => {
        if (!steps.includes(step))
            yaml.note(
                path,
                "lesson.unknown-step",
                `The lesson "${id}" has no step "${step}".`,
                suggestion(step, steps),
            );
        return steps.includes(step);
    };
    const written = YamlTemplate.read(textOf(files.get(REMIX_FILE)));
    for (const [step, replacement] of Object.entries(replace)) {
        const path = ["changes", id, "replace", step];
        if (!exists(step, path)) continue;
        const { original } = replacement;
        const current = copy.fingerprint(step, replacement);
        if (original !== current)
            yaml.note(
                [...path, "original"],
                original === undefined ? "lesson.original-unknown" : "lesson.original-changed",
                original === undefined
                    ? `Without "original", nothing tells you when "${step}" of ${id} is corrected.`
                    : `The original of "${step}" in ${id} has changed since you replaced it.`,
                `${original === undefined ? "Add" : "Compare the two, take over what you need, and write"} "original: ${current}".`,
            );
        copy.replaceStep(step, replacement, field => written?.nodeAt([...path, "checks", field]));
    }
    const left = without.filter((step, index) => exists(step, ["changes", id, "without", index]));
    for (const step of left) {
        const note = stepNote(id, step, copy, { without, assumed: assumes });
        if (note) yaml.note(["changes", id, "without"], note.code, note.message, note.advice);
    }
    for (const step of left) copy.removeStep(step);
}

/** Gives the lesson what it got from its own course and part, and from lessons that the remix lacks. */
function detach(
    copy: LessonCopy,
    folder: string,
    source: Files,
    offered: ReadonlyMap<string, string>,
    present: ReadonlySet<string>,
): void {
    const standIns = [COURSE_FILE, folder.replace(/[^/]+$/, "part.yaml")].some(
        file => YamlTemplate.read(textOf(source.get(file)))?.valueAt(["standIns"]) === true,
    );
    copy.changeHeader(header => {
        const required = header.textsAt(["requires", "lessons", "*"]);
        if (required.some(id => !present.has(id)))
            header.set(
                ["requires"],
                "lessons",
                required.filter(id => present.has(id)),
            );
        if (standIns && !header.nodeAt(["requires"])) header.set([], "requires", {});
        if (standIns) header.set(["requires"], "standIns", true);
        if (!header.nodeAt(["start"])) return;
        // also if the remix has that lesson, since it may have left a step out
        const lessons = new Map([...offered.values()].map(one => [one, filesBelow(source, one)]));
        for (const [path, content] of startFiles(lessons).bases.get(folder) ?? [])
            if (!copy.files.has(`start/${path}`)) copy.files.set(`start/${path}`, content);
        header.remove([], field => field === "start");
    });
}

/** The remix's own lessons can link to the source's terms too. Its own definitions win. */
function borrowTerms(files: CourseFiles, source: Files): void {
    const own = readGlossary(files, []).terms;
    const others = readGlossary(source, []).terms.filter(({ id }) => !own.some(one => one.id === id));
    const texts = [...files].flatMap(([path, content]) =>
        /\/(lesson\.md|checks\.yaml|glossary\.yaml)$/.test(path) ? textOf(content) : [],
    );
    const terms = linkedTerms(others, texts);
    // at the end, so that the author's own lines keep their numbers
    if (terms.length === 0) return;
    files.set(GLOSSARY, `${textOf(files.get(GLOSSARY))}\n${writeGlossary(terms)}`);
    // a remix that has its own translation gets these terms into it with `translate`
    const translated = poFiles(translatedFolders(files).get("lessons")!).map(({ language }) => language);
    const sources = sourceTexts(new Map([["glossary.yaml", writeGlossary(terms)]]));
    const found = [...translatedFolders(source)].flatMap(([, own]) => (own.has("glossary.yaml") ? poFiles(own) : []));
    for (const language of new Set(found.map(one => one.language))) {
        if (language === undefined || translated.includes(language)) continue;
        const entries = found.flatMap(one => (one.language === language ? shownEntries(one.content, sources) : []));
        files.set(`lessons/${TRANSLATIONS}/${language}.po`, writeEntries(language, entries));
    }
}
