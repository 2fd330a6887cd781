/** The files of one lesson as students get them. */
import { parseDocument } from "../markdown/document";
import { textOf, type FileContent } from "../file-tree";
import type { Lesson } from "../lesson";
import { isPublishedBeside, uncommented } from "../markdown/markdown";
import { SAMPLES_FOLDER } from "../parse/project";
import { isHiddenTest, SUITE_FOLDER, usesSuite } from "../parse/suite";
import { headerSchema } from "../schema/schema";
import { continuedLines } from "../solve-script";
import { usesCompose } from "../requirements/uses-compose";
import { usesFiles } from "../requirements/uses-files";
import { indexesUsedBy } from "../requirements/uses-packages";
import type { Variable } from "../variables";
import { WITHHELD_FILE, writeWithheld } from "../packaging/withheld";
import { YamlFile } from "../yaml/yaml-file";
import { namedFiles } from "./named-files";
import { YamlTemplate } from "./yaml-template";

type Files = ReadonlyMap<string, FileContent>;

export interface PublishedLesson {
    /** By path in the lesson's folder. */
    files: Map<string, FileContent>;
    /** Paths of the files that the lesson does not use. */
    unused: string[];
}

/**
 * `files`: by path in the lesson's folder. `base`: the files that it takes over from another lesson; they become its
 * own start files, since that lesson's solution may be withheld. undefined if the solution cannot be taken out.
 */
export function publishLesson(
    lesson: Lesson,
    files: Files,
    base: Files,
    withhold: boolean,
    isExam: boolean = false,
): PublishedLesson | undefined {
    const source = textOf(files.get("lesson.md"));
    const headerText = parseDocument(source).header!.text;
    const vars = new YamlFile("lesson.md", headerText).check(headerSchema)!.vars;
    const body = uncommented(
        source
            .split(/\r?\n/)
            .slice(headerText.split("\n").length + 2)
            .join("\n"),
    ).text;
    const header = YamlTemplate.read(headerText);
    const checks = YamlTemplate.read(textOf(files.get("checks.yaml")));
    if (withhold && !(header && checks)) return undefined;

    if (isExam) checks?.remove(["*"], field => field === "hints");
    if (isExam) header?.remove([], field => field === "recap");
    if (lesson.challenge) header?.remove(["recap"], field => field === "commands");
    header?.remove([], field => field === "samples");
    checks?.remove(["*"], field => field === "scheme");
    // a hint must not be empty
    checks?.editTexts(["*", "hints", "*"], hint => uncommented(hint).text.trim() || "<!---->");
    const solve = withoutRemarks(textOf(files.get("solve.sh")));
    const isNamed = header && checks ? namedFiles({ markdown: body, header, checks, solve }, vars) : () => true;
    const isOfSuite = (path: string): boolean => lesson.suite !== undefined && path.startsWith(`${SUITE_FOLDER}/`);
    const isUsed = (path: string): boolean =>
        (isOfSuite(path) && !isHiddenTest(path) && lesson.steps.some(usesSuite)) ||
        path.startsWith("start/") ||
        ((/^(solution|prepare)\//.test(path) || isPublishedBeside(path)) && isNamed(path));

    const published = new Map<string, FileContent>();
    for (const [path, content] of base) published.set(`start/${path}`, content);
    const isWithheld = (path: string): boolean => withhold && path.startsWith("solution/");
    for (const [path, content] of files) if (isUsed(path) && !isWithheld(path)) published.set(path, content);
    if (withhold) removeSolving(checks!);
    published.set("checks.yaml", checks?.toString() ?? files.get("checks.yaml")!);
    if (withhold) {
        removeUnusedFields(header!, vars, [body, headerText, ...published.values()]);
        const uses = { files: usesFiles(lesson), compose: usesCompose(lesson), indexes: indexesUsedBy(lesson) };
        const hiddenItems = lesson.steps.flatMap(({ id, points, hiddenItem }) => (hiddenItem ? { id, points } : []));
        published.set(WITHHELD_FILE, writeWithheld({ ...uses, ...(hiddenItems.length > 0 && { hiddenItems }) }));
    } else if (files.has("solve.sh")) published.set("solve.sh", solve);
    published.set("lesson.md", `---\n${(header?.toString() ?? headerText).replace(/\n$/, "")}\n---\n${body}`);

    const known = ["lesson.md", "checks.yaml", "solve.sh", "hidden.yaml"];
    const isForMarking = (path: string): boolean =>
        lesson.project === true &&
        (isOfSuite(path) || path.startsWith("prepare/") || path.startsWith(`${SAMPLES_FOLDER}/`));
    const unused = [...files.keys()].filter(
        path =>
            !known.includes(path) &&
            !isUsed(path) &&
            !isWithheld(path) &&
            !isForMarking(path) &&
            !path.endsWith("/.keep"),
    );
    return { files: published, unused };
}

/** solve.sh without its comments. Misspelled headings stay: the parser corrects them. */
function withoutRemarks(script: string): string {
    const continued = continuedLines(script);
    const isRemark = (line: string) => /^\s*#/.test(line) && !/^#:|^\s*##+\s*(steps?\b[\s:.=-]*)?\S+\s*$/i.test(line);
    return script
        .split("\n")
        .filter((line, index) => continued.has(index + 1) || !isRemark(line))
        .join("\n");
}

/** What `solve` types, and what it expects to see, tells what passes or nearly does. */
function removeSolving(checks: YamlTemplate): void {
    checks.remove(["*"], field => field === "wrong" || field === "accepts");
    // the page needs to know which block settles a prediction, and an observation needs `prints` to be valid
    checks.remove(["*", "observe", "*"], field => field !== "proves");
    checks.set(["*", "observe", "*"], "prints", "...");
}

/** A field of a variant that only the solution names, such as the right port beside the wrong one, is part of it. */
function removeUnusedFields(
    header: YamlTemplate,
    vars: Readonly<Record<string, Variable>>,
    published: readonly FileContent[],
): void {
    const texts = published.filter(content => typeof content === "string");
    for (const name of Object.keys(vars))
        header.remove(["vars", name, "variants", "*"], field =>
            texts.every(text => !text.includes(`{{${name}-${field}}}`)),
        );
}
