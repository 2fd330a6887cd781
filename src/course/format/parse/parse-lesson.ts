/** Parses one lesson's folder. Everything wrong with it becomes a problem; if all fields are readable, the lesson is returned too. */
import { isAhead } from "./prebuilt";
import { checkHints, checkRecap } from "./markdown-fields";
import { checkChallenge } from "./challenge";
import { checkDrill } from "./drill";
import { onCluster } from "../cluster-setup/on-cluster";
import { unknownHosts } from "../cluster-setup/unknown-hosts";
import { parseDocument } from "../markdown/document";
import { textOf, treeOf, type FileContent } from "../file-tree";
import { isNewerFormat } from "../format";
import { withChoiceIds } from "./choices";
import { addHidden, HIDDEN_FILE } from "./hidden";
import { imageUses, type ImageUse } from "../requirements/image-uses";
import type { ExpectationParser } from "./kinds";
import type { Lesson, Problem, Step } from "../lesson";
import { findCircle } from "./needs";
import { parseObservations, predictionsOf } from "../observations/parse";
import {
    checkHeldBefore,
    checkStepReferences,
    failureCodes,
    parseExpectations,
    parseQuestions,
    readableChecks,
    withWrittenAnswers,
} from "./parse-step";
import {
    checkItems,
    checkProject,
    hiddenPlaceholder,
    hiddenSetups,
    parseHiddenItems,
    parseSamples,
    SAMPLES_FOLDER,
} from "./project";
import { parseAccepts, parseWrong } from "./parse-wrong";
import { checkMarkdown, type LessonFiles, type Reference } from "../markdown/check-references";
import { parseScene, unusedSources, type SceneContext } from "./parse-setup";
import { checkAnswers, readSolve } from "./parse-solve";
import { checkHeadings, readSteps } from "./read-steps";
import { ScriptFiles } from "./script-files";
import { checkSuite, parseSuite, SUITE_FOLDER, withTestHeadings } from "./suite";
import { LIMITS } from "../read/limits";
import { headerSchema, LONGEST_LESSON, type LessonHeader, type StepFields } from "../schema/schema";
import { savedPaths } from "../solve-script";
import { chooseVariables, substitute, substitutedLength, type Variables } from "../variables";
import { readWithheld, WITHHELD_FILE } from "../packaging/withheld";
import { YamlFile } from "../yaml/yaml-file";
import { isFields } from "../yaml/yaml-shape";

export interface ParsedLesson {
    lesson: Lesson | undefined;
    problems: Problem[];
    images: ImageUse[];
    /** Other lessons and terms that this one refers to; the course checks whether they exist. */
    references: Reference[];
    /** Left out if the lesson cannot be read. */
    variables?: Variables;
}

/**
 * `files`: by path relative to `folder`; text, or bytes for content that is not text. `partStandIns`: the part lets images stand in
 * for others in all its lessons. `base`: files of another lesson that this one begins with, by path in the workspace.
 */
export function parseLesson(
    folder: string,
    files: ReadonlyMap<string, FileContent>,
    kinds: ExpectationParser,
    seed: string,
    partStandIns = false,
    base: ReadonlyMap<string, FileContent> = new Map(),
): ParsedLesson {
    const problems: Problem[] = [];
    const at = (name: string) => `${folder}/${name}`;
    const missing = (name: string, advice: string) =>
        problems.push({
            file: at(name),
            line: 1,
            code: "lesson.missing-file",
            message: `The file ${name} is missing.`,
            advice,
        });
    const raw = (name: string): string | undefined => (files.has(name) ? textOf(files.get(name)) : undefined);

    const headerYaml = readHeader(at("lesson.md"), raw("lesson.md"));
    if (headerYaml && isNewerFormat(headerYaml))
        return { lesson: undefined, problems: headerYaml.problems, images: [], references: [] };
    if (raw("lesson.md") === undefined)
        missing("lesson.md", "Add it: front matter between two lines of ---, then the prose.");
    const header = headerYaml?.value === undefined ? undefined : headerYaml.check(headerSchema);
    const isProject = isFields(headerYaml?.value) && headerYaml.value.project === true;
    // students choose a project's images themselves
    if (header && (partStandIns || isProject)) header.requires.standIns = true;
    if (header && !isProject && header.minutes > LONGEST_LESSON)
        headerYaml!.problem(
            ["minutes"],
            "lesson.bad-value",
            `"minutes" must be ${LONGEST_LESSON} or less.`,
            'Split the lesson, or make it a project with "project: true".',
        );
    const variables = chooseVariables(header?.vars ?? {}, seed);
    const added = [...base.values(), ...files.values()].reduce(
        (sum: number, content) => sum + (typeof content === "string" ? substitutedLength(content, variables) : 0),
        0,
    );
    if (headerYaml && added > LIMITS.substituted) {
        const message = `The variables add more than ${LIMITS.substituted} characters to the lesson, which is the limit.`;
        headerYaml.problem(["vars"], "lesson.too-large", message, "Use shorter values, or use them less often.");
        return { lesson: undefined, problems: headerYaml.problems, images: [], references: [] };
    }
    const text = (name: string) => {
        const content = raw(name);
        return content === undefined ? undefined : substitute(content, variables);
    };

    const document = parseDocument(text("lesson.md") ?? "");
    const start = new Map([...below(base, "", variables), ...below(files, "start/", variables)]);
    for (const path of [...start.keys()].flatMap(foldersAbove))
        if (start.delete(path))
            headerYaml?.problem(
                ["start", "from"],
                "lesson.bad-value",
                `"${path}" is a file in one of the two lessons and a folder in the other.`,
                "Rename one of them.",
            );
    const solution = below(files, "solution/", variables);
    const sources = below(files, "prepare/", variables);
    const scriptFiles = new ScriptFiles(sources);
    const sceneIn = (yaml: YamlFile, path: SceneContext["path"]): SceneContext => ({ sources, variables, yaml, path });
    const suiteFiles = header?.suite && below(files, `${SUITE_FOLDER}/`, variables);
    const suite = header?.suite && parseSuite(header.suite, suiteFiles!);
    if (suite && !header.requires.images.includes(suite.image))
        header.requires.images = [...header.requires.images, suite.image];

    const checksText = text("checks.yaml");
    if (checksText === undefined) missing("checks.yaml", "Add it: each step's id with goal, expect and hints.");
    const checks = new YamlFile(at("checks.yaml"), checksText ?? "{}").noteSurprises();
    if (isProject) document.steps = withTestHeadings(document.steps, checks);
    const stepIds = checkHeadings(at("lesson.md"), document, problems);
    const fields =
        checksText === undefined
            ? new Map<string, StepFields>()
            : readSteps(checks, stepIds, document, at("lesson.md"), problems);

    if (header)
        for (const { memory = 0 } of fields.values()) header.requires.memory = Math.max(header.requires.memory, memory);

    const solveText = isProject ? undefined : text("solve.sh");
    if (solveText === undefined && !isProject)
        missing("solve.sh", 'Add it: "## step: <id>" and the lines that pass that step.');
    const solve =
        solveText === undefined ? undefined : readSolve(at("solve.sh"), solveText, stepIds, solution, problems);

    const solved = savedPaths(solveText ?? "");
    const withheld = solveText === undefined ? readWithheld(raw(WITHHELD_FILE)) : undefined;

    const steps: Step[] = [];
    const asked = new Set<string>();
    for (const [place, { id, title, prose, after }] of document.steps.entries()) {
        const written = id === undefined ? undefined : fields.get(id);
        const step = written && withWrittenAnswers(written);
        if (id === undefined) continue;
        const context = { id, stepIds, kinds, scriptFiles, yaml: checks };
        if (!step) {
            parseExpectations(readableChecks(isFields(checks.value) ? checks.value[id] : undefined), context);
            continue;
        }
        const { goal, points, mode, needs, why, hints } = step;
        const scene = parseScene(step.prepare, sceneIn(checks, [id, "prepare"]));
        const typed = {
            id,
            yaml: checks,
            codes: failureCodes(step, kinds),
            solution: [...solution.keys()],
            questions: Object.keys(step.questions),
        };
        const wrong = parseWrong(step.wrong, typed);
        const accepts = parseAccepts(step.accepts, typed);
        const observe = parseObservations(step.observe, { ...typed, document, place, file: at("lesson.md"), problems });
        const questions = parseQuestions(written, predictionsOf(document, place));
        steps.push({
            id,
            title,
            goal,
            prose,
            ...(after && { after }),
            points: header?.drill ? 0 : points,
            mode,
            needs,
            ...(scene && { prepare: scene }),
            ...(step.manual && { manual: true }),
            ...(step.scheme && { scheme: Object.entries(step.scheme).map(([key, one]) => ({ id: key, ...one })) }),
            ...(step.open && { open: step.open }),
            why,
            hints,
            expect: withChoiceIds(parseExpectations(step, context), questions),
            questions,
            solve: solve?.get(id)?.lines.map(line => line.text) ?? [],
            ...(wrong.length > 0 && { wrong }),
            ...(accepts.length > 0 && { accepts }),
            ...(observe.length > 0 && { observe }),
        });
        checkStepReferences(step, context);
        if (step.expect.length === 0 && !isProject)
            checks.problem(
                [id],
                "lesson.step-without-check",
                `Nothing tells when the step "${id}" is done.`,
                'Add a question without choices, or "expect".',
            );
        for (const question of typed.questions) {
            if (asked.has(question))
                checks.note(
                    [id, "questions", question],
                    "lesson.duplicate-id",
                    `Another step of this lesson asks a question "${question}", too.`,
                    "Give each question its own id: they share their answers otherwise.",
                );
            asked.add(question);
        }
        checkAnswers(at("solve.sh"), solve?.get(id), Object.keys(step.questions), problems);
    }
    const scene = header && headerYaml && parseScene(header.prepare, sceneIn(headerYaml, ["prepare"]));
    const ahead = header && headerYaml && isAhead(header, headerYaml, { files, base, variables });
    const hidden = text(HIDDEN_FILE);
    const hiddenYaml = hidden === undefined ? undefined : new YamlFile(at(HIDDEN_FILE), hidden).noteSurprises();
    const hiddenItems =
        isProject && hiddenYaml
            ? parseHiddenItems(hiddenYaml, steps, { kinds, scriptFiles, sources })
            : (withheld?.hiddenItems ?? []).map(hiddenPlaceholder);
    if (hiddenYaml)
        problems.push(
            ...(isProject
                ? hiddenYaml.problems
                : addHidden(hiddenYaml, steps, { header, stepIds, kinds, scriptFiles, solution })),
        );
    const setups = [
        header?.prepare,
        ...[...fields.values()].map(step => step.prepare),
        ...(isProject ? hiddenSetups(hiddenYaml) : []),
    ];
    if (header)
        for (const path of unusedSources(sources, setups, header.vars))
            if (!scriptFiles.used.has(path))
                problems.push({
                    file: at(`prepare/${path}`),
                    line: 1,
                    code: "lesson.unused-file",
                    message: "No setup puts this file anywhere.",
                    advice: 'Name it in "files" of a "prepare", or remove it.',
                    note: true,
                });
    if (isProject) checkItems(steps, [], checks);
    else checkHeldBefore(steps, checks);
    if (header?.project) checkProject(header, solution.size > 0 || withheld !== undefined, headerYaml!);
    if (header && headerYaml)
        checkSuite([...steps, ...hiddenItems], {
            header: headerYaml,
            files: suiteFiles,
            isProject,
            isPublished: withheld !== undefined,
        });
    const samples =
        header?.project &&
        parseSamples(header.samples ?? {}, below(files, `${SAMPLES_FOLDER}/`, variables), headerYaml!);
    if (header && headerYaml) problems.push(...checkChallenge(header, steps, { header: headerYaml, checks, document }));
    if (header && headerYaml) checkDrill(header, steps, headerYaml);
    const circle = findCircle(new Map(steps.map(step => [step.id, step.needs])));
    if (circle)
        checks.problem(
            [circle[0]!, "needs"],
            "lesson.circular-needs",
            `These steps need each other: ${circle.join(" needs ")}.`,
            "Remove one of these needs.",
        );

    const around: LessonFiles = {
        folderFiles: files,
        start,
        solution,
        stepIds,
        questions: new Map([...fields].map(([id, step]) => [id, Object.keys(step.questions)])),
        solved,
        prepared: [scene, ...steps.map(step => step.prepare)]
            .flatMap(one => one?.files.map(({ path }) => path) ?? [])
            .filter(path => !path.startsWith("/")),
    };
    const references = checkMarkdown(at("lesson.md"), document, around, problems);
    for (const [id, { hints }] of fields) references.push(...checkHints(checks, id, hints, around));
    if (header && headerYaml) {
        if (header.recap) references.push(...checkRecap(headerYaml, header.recap, around));
        header.requires.lessons.forEach((lesson, index) =>
            references.push({
                lesson,
                step: undefined,
                file: at("lesson.md"),
                line: headerYaml.lineOf(["requires", "lessons", index]),
            }),
        );
        if (header.start)
            references.push({
                lesson: header.start.from,
                step: undefined,
                file: at("lesson.md"),
                line: headerYaml.lineOf(["start", "from"]),
            });
        const { file, panes } = header.open;
        if (!panes.includes("editor") && !panes.includes("terminal")) {
            header.open.panes = ["editor", "terminal", ...panes];
            headerYaml.note(
                ["open", "panes"],
                "lesson.no-work-pane",
                '"open.panes" names neither editor nor terminal, so both open.',
                "Add the one that the lesson needs.",
            );
        }
        if (file !== undefined && !start.has(file) && !solution.has(file) && !solved.includes(file))
            headerYaml.problem(
                ["open", "file"],
                "lesson.dead-link",
                `"${file}" is neither in start/ nor in solution/.`,
                "Use the name of a file in one of these folders.",
            );
        if (document.steps.length === 0)
            problems.push({
                file: at("lesson.md"),
                line: 1,
                code: "lesson.no-steps",
                message: "The lesson has no steps.",
                advice: 'Begin each step with "## Title {#id}".',
            });
    }
    const images = header && headerYaml ? imageUses(at, headerYaml, header, files, variables, problems) : [];

    problems.push(...(headerYaml?.problems ?? []), ...checks.problems);
    const whole = header !== undefined && steps.length > 0 && steps.length === stepIds.length;
    const {
        format: _format,
        vars = {},
        prepare: _prepare,
        samples: _samples,
        suite: _suite,
        ...kept
    } = header ?? ({} as LessonHeader);
    const variants = Object.entries(vars).flatMap(([name, one]) =>
        "variants" in one ? [[name, one.variants.length] as const] : [],
    );
    const lesson: Lesson | undefined = whole
        ? {
              ...kept,
              open: { panes: kept.open.panes, lab: kept.open.lab, file: kept.open.file },
              ...(scene && { prepare: scene }),
              ...(ahead && { ahead }),
              ...(withheld && { withheld }),
              ...(variants.length > 0 && { variants: Object.fromEntries(variants) }),
              introduction: document.introduction,
              steps: [...steps, ...hiddenItems],
              ...(samples && { samples }),
              ...(suite && { suite }),
              start: treeOf(start),
              solution: treeOf(solution),
          }
        : undefined;
    if (lesson && headerYaml) problems.push(...unknownHosts(lesson, headerYaml));
    // no page offers Check for an item
    const relevant = problems.filter(({ code }) => !isProject || code !== "lesson.check-acts");
    return { lesson: lesson && onCluster(lesson), problems: relevant, images, references, variables };
}

function readHeader(file: string, text: string | undefined): YamlFile | undefined {
    if (text === undefined) return undefined;
    const { header } = parseDocument(text);
    if (header) return new YamlFile(file, header.text, header.line).noteSurprises();
    const none = new YamlFile(file, "%"); // not YAML: it has no value, so that not every field is reported as missing
    none.problems.length = 0;
    none.problem(
        [],
        "lesson.no-header",
        "The file does not begin with front matter.",
        "Begin with a line of ---, then id, title and the other fields, then a line of ---.",
    );
    return none;
}

/** The files below a folder, with variables replaced in text. */
function below(
    files: ReadonlyMap<string, FileContent>,
    folder: string,
    variables: Variables,
): Map<string, FileContent> {
    const found = new Map<string, FileContent>();
    for (const [path, content] of files)
        if (path.startsWith(folder) && !path.endsWith("/.keep"))
            found.set(
                path.slice(folder.length),
                typeof content === "string" ? substitute(content, variables) : content,
            );
    return found;
}

const foldersAbove = (path: string): string[] => [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index));
