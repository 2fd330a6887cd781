/**
 * The fields of a lesson's files, defined only here. The parser, the linter's messages and the reference of fields
 * come from these schemas. The fields of a check are that check kind's own schema (src/course/checks).
 */
import * as v from "valibot";
import { KERNEL_FEATURES, type KernelFeature } from "../../../shared/domain/sandbox-offer";
import { SEPARATOR } from "../../../shared/domain/several-choices";
import { clusterField } from "../cluster-setup/cluster";
import { formatField } from "../format";
import { observe } from "../observations/schema";
import { cheatSheetField, recapField } from "../recap/schema";
import { prepareLesson, prepareStep } from "./setup-schema";
import { suiteField } from "./suite-schema";
import type { Variable } from "../variables";
import { accepts, wrong } from "./wrong-schema";

const text = v.pipe(v.string(), v.trim(), v.nonEmpty("must not be empty"));
export const line = v.pipe(text, v.regex(/^[^\n]*$/, "must be one line"));
const wholeNumber = (least: number, most: number) =>
    v.pipe(
        v.number(),
        v.integer("must be a whole number"),
        v.minValue(least, `must be ${least} or more`),
        v.maxValue(most, `must be ${most} or less`),
    );

/** Ids are lower-case words joined by hyphens. */
export const name = v.pipe(
    v.string(),
    v.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, "must be lower-case letters, digits and single hyphens"),
);
const lessonId = v.pipe(
    v.string(),
    v.regex(/^[a-z0-9-]+\/[a-z0-9-]+$/, 'must be the part\'s id, a slash and a name: "images/flask"'),
);

export const partSchema = v.strictObject({
    id: v.pipe(name, v.description("Stable name of the part: the first half of its lessons' ids.")),
    title: v.pipe(line, v.description("The title that the student reads.")),
    summary: v.pipe(line, v.description("One sentence: what the part teaches.")),
    standIns: v.pipe(
        v.optional(v.boolean(), false),
        v.description("true: the same as requires.standIns in each lesson of the part."),
    ),
    cheatSheet: cheatSheetField,
    lessons: v.pipe(
        v.optional(
            v.pipe(
                v.array(line),
                v.maxLength(200, "can have at most 200 lessons"),
                v.check(ids => new Set(ids).size === ids.length, "must not name a lesson twice"),
            ),
            [],
        ),
        v.description(
            "Ids of lessons, in order: the part's own, and those of the course that remix.yaml names. Own lessons that it leaves out follow them.",
        ),
    ),
});

/** MB of guest memory for a lesson that does not say. */
export const USUAL_MEMORY = 512;

/** Each variant takes `solve` one more run. */
const MOST_VARIANTS = 8;

const value = v.union([v.string(), v.number()]);
const fieldNames = (variant: object): string => Object.keys(variant).sort().join();

const variableSchema = v.pipe(
    v.strictObject({
        choose: v.pipe(
            v.optional(v.pipe(v.array(value), v.minLength(2, "needs at least two values"))),
            v.description("Each student gets one of these, and always the same one."),
        ),
        range: v.pipe(
            v.optional(
                v.pipe(
                    v.array(wholeNumber(0, 1_000_000_000)),
                    v.check(
                        ends => ends.length === 2 && ends[0]! < ends[1]!,
                        "must be two numbers, the smaller one first",
                    ),
                ),
            ),
            v.description("Each student gets a whole number from the first to the second: `[8100, 8999]`."),
        ),
        variants: v.pipe(
            v.optional(
                v.pipe(
                    v.array(v.record(name, value)),
                    v.minLength(2, "needs at least two variants"),
                    v.maxLength(MOST_VARIANTS, `must have at most ${MOST_VARIANTS} variants`),
                    v.check(
                        variants => new Set(variants.map(fieldNames)).size <= 1,
                        "must have the same fields in every variant",
                    ),
                ),
            ),
            v.description(
                "Each student gets one of these sets of values. The field `port` of the variable `fault` is written {{fault-port}}. `solve` tries every variant.",
            ),
        ),
    }),
    v.check(fields => Object.keys(fields).length === 1, "needs one of `choose`, `range` and `variants`"),
    v.transform(fields => fields as Variable),
);

/** Minutes. */
export const LONGEST_LESSON = 90;
const LONGEST_PROJECT = 200 * 60;

export const headerSchema = v.strictObject({
    format: formatField,
    id: v.pipe(lessonId, v.description('Stable: "part/name".')),
    title: v.pipe(line, v.description("The title that the student reads.")),
    summary: v.pipe(line, v.description("One sentence for the list of lessons.")),
    version: v.pipe(
        wholeNumber(1, 9999),
        v.description(
            "Raise it when a change means that old progress no longer counts. The earlier result stays on the student's record.",
        ),
    ),
    difficulty: v.pipe(v.picklist(["beginner", "intermediate", "advanced"]), v.description("Who the lesson is for.")),
    minutes: v.pipe(
        wholeNumber(1, LONGEST_PROJECT),
        v.description(`How many minutes of work it takes: at most ${LONGEST_LESSON}, except in a project.`),
    ),
    challenge: v.pipe(
        v.optional(v.literal(true)),
        v.description(
            "true: the lesson states goals and gives no commands, shows no solutions, and checks only behaviour. It needs `vars`.",
        ),
    ),
    drill: v.pipe(
        v.optional(v.literal(true)),
        v.description(
            "true: a short repair for the practice page, which earns no points. Each attempt draws one of the variants of `vars.cause`. It practises the lessons in `requires.lessons`.",
        ),
    ),
    project: v.pipe(
        v.optional(v.literal(true)),
        v.description(
            "true: its steps are the items of a rubric, and are tested on the student's final files in a fresh machine. It needs solution/, and no solve.sh.",
        ),
    ),
    samples: v.pipe(
        v.optional(v.record(name, v.pipe(v.number(), v.minValue(0, "must be 0 or more")))),
        v.description("In a project: for each folder in sample-submissions/, the points that the tests must give it."),
    ),
    suite: suiteField,
    timed: v.pipe(
        v.optional(v.literal(true)),
        v.description(
            "true: the steps appear when the student starts a clock, which counts down `minutes`. It is for practice: later work still earns its points.",
        ),
    ),
    objectives: v.pipe(
        v.array(line),
        v.minLength(1, "needs at least one objective"),
        v.description("What the student can do afterwards."),
    ),
    recap: recapField,
    requires: v.pipe(
        v.optional(
            v.strictObject({
                lessons: v.pipe(v.optional(v.array(lessonId), []), v.description("Ids of lessons to do first.")),
                images: v.pipe(
                    v.optional(v.array(text), []),
                    v.description("Container images that must be in the bundle."),
                ),
                standIns: v.pipe(
                    v.optional(v.boolean(), false),
                    v.description(
                        "true: while this lesson is open, the nearest image answers for one that the sandbox lacks (python:3.13-slim for python:3.8-slim), and the page says so. Images that have a stand-in then count as bundled.",
                    ),
                ),
                memory: v.pipe(
                    v.optional(wholeNumber(128, 2000), USUAL_MEMORY),
                    v.description(
                        "Guest memory in MB, at least. With more than the image's snapshot has, the machine boots without it, which takes longer.",
                    ),
                ),
                kernel: v.pipe(
                    v.optional(v.array(v.picklist(Object.keys(KERNEL_FEATURES) as KernelFeature[]))),
                    v.description(
                        "Kernel features beyond those that its cluster, commands and checks imply. If a sandbox on a server lacks one, the lesson runs in the VM.",
                    ),
                ),
            }),
            {},
        ),
        v.description("What the lesson needs."),
    ),
    open: v.pipe(
        v.optional(
            v.strictObject({
                panes: v.pipe(
                    v.optional(v.array(v.picklist(["editor", "terminal", "preview", "cluster", "lab"])), [
                        "editor",
                        "terminal",
                        "preview",
                    ]),
                    v.description(
                        'Panes open at the start; the student can open the others. If it names neither editor nor terminal, both open. In the place of the preview, "cluster" shows containers and the links between them, "lab" what the engine holds.',
                    ),
                ),
                lab: v.pipe(
                    v.optional(v.picklist(["graph", "layers", "calls"])),
                    v.description(
                        'What the lab shows at the start: "graph" containers, networks and volumes, "layers" what images consist of, "calls" what commands ask the engine. Default: graph.',
                    ),
                ),
                file: v.pipe(v.optional(text), v.description("File to open in the editor at the start.")),
            }),
            {},
        ),
        v.description("What is open at the start."),
    ),
    start: v.pipe(
        v.optional(
            v.strictObject({
                from: v.pipe(
                    lessonId,
                    v.description(
                        "Id of another lesson: this one begins with the files with which that one ends (its start files, and what its solution saves); its own start/ goes over them. Containers and images come by `prepare`.",
                    ),
                ),
            }),
        ),
        v.description("What the workspace begins with, beside the lesson's own start/."),
    ),
    cluster: clusterField,
    prepare: prepareLesson,
    vars: v.pipe(
        v.optional(v.record(name, variableSchema), {}),
        v.description("Values that differ from student to student; write {{name}} in the lesson's files."),
    ),
});

const choicesById = v.record(name, line);

const reviewWording = v.strictObject({
    ask: v.pipe(v.optional(text), v.description("The question, worded to stand alone.")),
    explain: v.pipe(v.optional(text), v.description("Why the right answer is right.")),
});

const questionFields = v.strictObject({
    ask: v.pipe(text, v.description("The question.")),
    choices: v.pipe(
        v.optional(
            v.pipe(
                v.union([v.array(line), choicesById]),
                v.check(choices => Object.keys(choices).length !== 1, "needs at least two choices"),
            ),
            [],
        ),
        v.description(
            "Answers to choose from. Without choices the student types the answer. A list of texts, or `id: text` for each: answers are then stored by id, so you can reword a choice. Checks and solve.sh take the id or the text.",
        ),
    ),
    formerly: v.pipe(
        v.optional(v.record(name, v.array(line))),
        v.description(
            "By a choice's id, the texts that it had before it got the id. Answers stored with them keep counting.",
        ),
    ),
    several: v.pipe(
        v.optional(v.boolean(), false),
        v.description("true: the student may mark several choices; an `answer` check with `all` says which are right."),
    ),
    review: v.pipe(
        v.optional(v.union([v.boolean(), reviewWording])),
        v.description("Whether the review asks it: true, false, or its `ask` and `explain` there."),
    ),
});

const questionSchema = v.pipe(
    questionFields,
    v.check(({ several, choices }) => !several || Object.keys(choices).length > 0, "needs `choices` for `several`"),
    v.check(
        ({ several, choices }) => !several || Object.values(choices).every(choice => !choice.includes(SEPARATOR)),
        `has several answers, so no choice may contain "${SEPARATOR}"`,
    ),
);

/** Quarters add up exactly in binary, and have the two decimals that scores are rounded to. */
const points = v.pipe(
    v.number(),
    v.multipleOf(0.25, "must be a whole number, a half or a quarter"),
    v.minValue(0, "must be 0 or more"),
    v.maxValue(100, "must be 100 or less"),
);

const schemeCommentSchema = v.strictObject({
    text: v.pipe(line, v.maxLength(500, "can have at most 500 characters"), v.description("What the student reads.")),
    deduction: v.pipe(v.optional(points, 0), v.description("Points that it costs.")),
});

export const stepSchema = v.strictObject({
    goal: v.pipe(line, v.description("What to do, in one line.")),
    points: v.pipe(v.optional(points, 1), v.description("Points for passing; halves and quarters too: 0.5.")),
    manual: v.pipe(
        v.optional(v.literal(true)),
        v.description(
            "true: staff give the points. It needs no `expect`, and a question without choices or a check becomes a written answer.",
        ),
    ),
    scheme: v.pipe(
        v.optional(v.pipe(v.record(name, schemeCommentSchema), v.maxEntries(50, "can have at most 50 comments"))),
        v.description(
            "With `manual`: the marking scheme, as reusable comments by id. Students get only those that are applied to their work.",
        ),
    ),
    test: v.pipe(
        v.optional(line),
        v.description(
            "In a project: short for a `test` check with this name. The item then needs no `goal`, `expect` or heading.",
        ),
    ),
    memory: v.pipe(
        v.optional(wholeNumber(128, 2000)),
        v.description(
            "Guest memory in MB that this step needs. The machine gets the most that the lesson or one of its steps asks for.",
        ),
    ),
    mode: v.pipe(
        v.optional(v.picklist(["level", "edge"]), "level"),
        v.description(
            "level: all checks hold at the same time. edge: each check has held once, and the step stays passed.",
        ),
    ),
    needs: v.pipe(v.optional(v.array(name), []), v.description("Ids of steps in this lesson to do first.")),
    prepare: prepareStep,
    open: v.pipe(
        v.optional(v.picklist(["graph", "layers", "calls", "cluster", "preview"])),
        v.description(
            "What opens beside the terminal when the student reaches the step: a view of the Inspector, the Cluster panel or the preview.",
        ),
    ),
    expect: v.pipe(
        v.array(
            v.pipe(
                v.record(v.string(), v.unknown()),
                v.check(
                    check => Object.keys(check).length === 1,
                    'must be one check kind with its fields: "- file: { path: app.py }"',
                ),
            ),
        ),
        v.minLength(1, "needs at least one check"),
        v.description("Checks; all must hold."),
    ),
    why: v.pipe(
        v.optional(v.record(v.string(), text), {}),
        v.description("By failure code: the sentence that replaces the check's own."),
    ),
    questions: v.pipe(
        v.optional(v.record(name, questionSchema), {}),
        v.description(
            "Questions to ask; an `answer` check looks at the answer. A question stands below the step's prose, or where lesson.md has a paragraph `{question: <id>}`: put a prediction before the command.",
        ),
    ),
    wrong,
    accepts,
    observe,
    hints: v.pipe(
        v.optional(v.pipe(v.array(text), v.maxLength(3, "must have at most three hints")), []),
        v.description("Up to three hints, from vague to exact. The solution is offered after the last."),
    ),
});

export const manualStepSchema = v.strictObject({
    ...stepSchema.entries,
    expect: v.optional(v.array(stepSchema.entries.expect.item), []),
});

/** checks.yaml: each step by its id. */
export const checksSchema = v.record(name, stepSchema);

export type LessonHeader = v.InferOutput<typeof headerSchema>;
export type StepFields = v.InferOutput<typeof stepSchema>;
