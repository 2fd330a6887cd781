/** The rules of a project: its steps are the items of a rubric, and only the student's final files decide them. */
import * as v from "valibot";
import { suggestion } from "../../../shared/text/closest";
import { treeOf, type FileContent } from "../file-tree";
import type { Sample, Step } from "../lesson";
import { name, stepSchema, type LessonHeader, type StepFields } from "../schema/schema";
import { draw } from "../variables";
import type { YamlFile } from "../yaml/yaml-file";
import { isFields } from "../yaml/yaml-shape";
import { parseScene, type SceneContext } from "./parse-setup";
import { parseExpectations, type StepContext } from "./parse-step";
import { withTestCheck } from "./suite";

export const SAMPLES_FOLDER = "sample-submissions";

/** These look at what a student did in the page. */
const NOT_IN_FILES = ["answer", "command"];

const hiddenItemSchema = v.pick(stepSchema, ["goal", "points", "needs", "prepare", "expect", "why"]);

/** All that students get of a hidden item. */
export const hiddenPlaceholder = ({ id, points }: Pick<Step, "id" | "points">, index: number): Step => ({
    id,
    title: `Hidden test ${index + 1}`,
    goal: "It runs when your submission is marked.",
    prose: "",
    points,
    mode: "level",
    needs: [],
    expect: [],
    questions: [],
    why: {},
    hints: [],
    solve: [],
    hiddenItem: true,
});

/** It does not change with the order of the items, and gives away nothing of the name. */
const hiddenId = (key: string): string => `hidden-${draw(key, "item", 36 ** 6).toString(36)}`;

/** The items of a project's hidden.yaml. `visible`: the others. */
export function parseHiddenItems(
    yaml: YamlFile,
    visible: readonly Step[],
    { kinds, scriptFiles, sources }: Pick<StepContext, "kinds" | "scriptFiles"> & Pick<SceneContext, "sources">,
): Step[] {
    if (!isFields(yaml.value)) {
        if (yaml.value !== undefined && yaml.value !== null)
            yaml.problem(
                [],
                "lesson.bad-value",
                "This is not a map of items.",
                "Write an id, and below it goal, points and expect.",
            );
        return [];
    }
    const items: Step[] = [];
    for (const [key, value] of Object.entries(yaml.value)) {
        if (visible.some(({ id }) => id === key))
            yaml.problem(
                [key],
                "lesson.duplicate-id",
                `"${key}" is an item of lesson.md already.`,
                "A hidden item stands only in this file.",
            );
        const fields = yaml.check(name, [key], key) && yaml.check(hiddenItemSchema, [key], withTestCheck(value));
        if (!fields) continue;
        const { goal, points, needs, why } = fields;
        const prepare = parseScene(fields.prepare, { sources, variables: new Map(), yaml, path: [key, "prepare"] });
        const expect = parseExpectations(fields, { id: key, stepIds: [], kinds, scriptFiles, yaml });
        const placeholder = hiddenPlaceholder({ id: key, points }, items.length);
        items.push({ ...placeholder, title: goal, goal, needs, why, expect, ...(prepare && { prepare }) });
    }
    checkItems(items, visible, yaml);
    const idOf = (id: string): string => (items.some(item => item.id === id) ? hiddenId(id) : id);
    return items.map((item, index) => {
        const id = idOf(item.id);
        return { ...hiddenPlaceholder({ ...item, id }, index), revealed: { ...item, id, needs: item.needs.map(idOf) } };
    });
}

/** As they are written, to find the files of prepare/ that nothing uses. */
export const hiddenSetups = (yaml: YamlFile | undefined): StepFields["prepare"][] =>
    Object.values(isFields(yaml?.value) ? yaml.value : {}).map(item => {
        const parsed = v.safeParse(hiddenItemSchema, withTestCheck(item));
        return parsed.success ? parsed.output.prepare : undefined;
    });

/** `before`: the items that run before these. */
export function checkItems(items: readonly Step[], before: readonly Step[], yaml: YamlFile): void {
    const tested = before.filter(({ manual }) => !manual).map(({ id }) => id);
    for (const { id, needs, expect, questions, manual, prepare } of items) {
        if (manual && (needs.length + expect.length > 0 || prepare))
            yaml.problem(
                [id, "manual"],
                "lesson.project-manual",
                "An item that is marked by hand runs nothing.",
                "Remove its expect, prepare and needs.",
            );
        needs.forEach((need, index) => {
            if (!tested.includes(need))
                yaml.problem(
                    [id, "needs", index],
                    "lesson.project-needs",
                    `"${need}" is not a test that runs before "${id}".`,
                    tested.length > 0 ? suggestion(need, tested) : "Remove it.",
                );
        });
        if (questions.length > 0 || expect.some(({ kind }) => NOT_IN_FILES.includes(kind)))
            yaml.problem(
                [id],
                "lesson.project-checks-page",
                "A project is marked by its files, not by answers or typed commands.",
                "Check what the files do, or ask for a report in an item with `manual: true`.",
            );
        if (!manual) tested.push(id);
    }
}

/** `hasSolution`: or it was withheld. */
export function checkProject(header: LessonHeader, hasSolution: boolean, yaml: YamlFile): void {
    const { challenge, drill, timed, cluster, vars, prepare } = header;
    const others = { challenge, drill, timed, cluster, vars: Object.keys(vars).length > 0, prepare: prepare?.ahead };
    for (const [field, isSet] of Object.entries(others))
        if (isSet)
            yaml.problem(
                [field],
                "lesson.project-field",
                `A project cannot have "${field === "prepare" ? "prepare.ahead" : field}".`,
                "Remove it.",
            );
    if (!hasSolution)
        yaml.problem(
            ["project"],
            "lesson.missing-file",
            "The project has no reference solution.",
            "Put all files of a full-marks submission into solution/.",
        );
}

/** `files`: those below SAMPLES_FOLDER. */
export function parseSamples(
    expected: Readonly<Record<string, number>>,
    files: ReadonlyMap<string, FileContent>,
    yaml: YamlFile,
): Sample[] {
    const folders = new Set([...files.keys()].map(path => path.split("/")[0]!));
    for (const folder of folders)
        if (!Object.hasOwn(expected, folder))
            yaml.problem(
                ["project"],
                "lesson.sample-without-mark",
                `${SAMPLES_FOLDER}/${folder} has no expected mark.`,
                `Add "${folder}: POINTS" below "samples:".`,
            );
    return Object.entries(expected).map(([name, points]) => {
        const own = [...files].flatMap(([path, content]) =>
            path.startsWith(`${name}/`) ? [[path.slice(name.length + 1), content] as const] : [],
        );
        if (own.length === 0)
            yaml.problem(
                ["samples", name],
                "lesson.missing-file",
                `${SAMPLES_FOLDER}/${name}/ has no files.`,
                "Put that submission there.",
            );
        return { name, points, files: treeOf(new Map(own)) };
    });
}
