/** A project's test suite, and the items that its tests decide. */
import { textOf, treeOf, type FileContent } from "../file-tree";
import type { Step, Suite } from "../lesson";
import type { DocumentStep } from "../markdown/document";
import type { Runner, SuiteFields } from "../schema/suite-schema";
import type { YamlFile } from "../yaml/yaml-file";
import { isFields } from "../yaml/yaml-shape";

export const SUITE_FOLDER = "tests";

/** Where the suite's container has that folder. */
export const SUITE_PATH = `/suite/${SUITE_FOLDER}`;

/** By path in the suite's folder. */
type Files = ReadonlyMap<string, FileContent>;

/** Students do not get such a file. `path`: in the suite's folder. */
export const isHiddenTest = (path: string): boolean => /hidden/i.test(path);

export const usesSuite = ({ expect }: Pick<Step, "expect">): boolean => expect.some(({ kind }) => kind === "test");

/** The folder above the suite has the submission's files, so pytest must take no settings and no modules from there. */
function pytest(files: Files): Omit<Suite, "minutes" | "files"> {
    const sources = [...files].flatMap(([path, content]) => (path.endsWith(".py") ? textOf(content) : [])).join("\n");
    const imported = ["requests", "docker"].filter(name =>
        new RegExp(`^\\s*(from|import|import .*,) +${name}\\b`, "m").test(sources),
    );
    const settings = ["pytest.ini", "pyproject.toml"].find(name => files.has(name));
    return {
        image: "python:3.13-slim",
        setup: [
            "pip install pytest",
            ...imported,
            ...(files.has("requirements.txt") ? ["-r requirements.txt"] : []),
        ].join(" "),
        run: [
            `PYTHONPATH=${SUITE_PATH} pytest ${SUITE_PATH} --rootdir ${SUITE_PATH} --confcutdir ${SUITE_PATH}`,
            settings ? `-c ${SUITE_PATH}/${settings}` : "-c /dev/null -o 'python_files=test*.py *_test.py'",
            '--import-mode importlib --continue-on-collection-errors --tb short --junitxml "$REPORTS/pytest.xml"',
        ].join(" "),
    };
}

/** Node would run every file of a folder that it is given, helpers and fixtures too. */
const NODE_TESTS = ["test", "test[-_]*", "*[-_.]test", "*.spec"].flatMap(name =>
    ["js", "[cm]js"].map(ending => `-name '${name}.${ending}'`),
);

const PRESETS: Record<Runner, typeof pytest> = {
    pytest,
    // unittest itself writes no JUnit XML
    unittest: pytest,
    node: files => ({
        image: "node:20-slim",
        ...(files.has("package.json") && { setup: "npm install" }),
        run: `node --test --test-concurrency 1 --test-reporter junit --test-reporter-destination "$REPORTS/node.xml" $(find ${SUITE_PATH} -name node_modules -prune -o \\( ${NODE_TESTS.join(" -o ")} \\) -print | sort)`,
    }),
};

export function parseSuite({ runner, ...own }: SuiteFields, files: Files): Suite {
    return { ...(runner && PRESETS[runner](files)), ...own, files: treeOf(files) } as Suite;
}

/** An item with the field `test` needs neither a goal nor `expect`. */
export function withTestCheck(item: unknown): unknown {
    if (!isFields(item) || typeof item.test !== "string") return item;
    const { test, expect = [], ...fields } = item;
    return {
        goal: test,
        ...fields,
        expect: Array.isArray(expect) ? [...(expect as unknown[]), { test: { name: test } }] : expect,
    };
}

/** Nor does it need a heading in lesson.md. If one lacks that, all items are in the order of checks.yaml. */
export function withTestHeadings(headings: DocumentStep[], checks: YamlFile): DocumentStep[] {
    const items = Object.entries(isFields(checks.value) ? checks.value : {});
    const added = items.flatMap(([id, item]): DocumentStep[] => {
        if (!isFields(item) || typeof item.test !== "string" || headings.some(heading => heading.id === id)) return [];
        return [{ id, title: typeof item.goal === "string" ? item.goal : item.test, line: 1, prose: "", after: "" }];
    });
    const place = ({ id }: DocumentStep): number => items.findIndex(([key]) => key === id);
    return added.length === 0 ? headings : [...headings, ...added].sort((one, other) => place(one) - place(other));
}

interface SuiteUse {
    header: YamlFile;
    /** undefined without the field `suite`. */
    files: Files | undefined;
    isProject: boolean;
    /** Its hidden tests, and perhaps all, have been taken out. */
    isPublished: boolean;
}

export function checkSuite(steps: readonly Step[], { header, files, isProject, isPublished }: SuiteUse): void {
    const tested = steps.filter(step => usesSuite(step.revealed ?? step));
    const problem = (message: string, advice: string): void =>
        header.problem(files ? ["suite"] : [], "lesson.suite", message, advice);
    if (!isProject && (files || tested.length > 0))
        return problem("Only a project can have a test suite.", 'Write "project: true", or use other checks.');
    if (!files) {
        if (tested.length > 0) problem("A `test` check needs a test suite.", 'Add "suite: { runner: pytest }".');
        return;
    }
    if (isPublished) return;
    if (files.size === 0) problem(`The project has no folder ${SUITE_FOLDER}/.`, "Put the suite's files there.");
    if (tested.length === 0)
        problem("No item uses the test suite.", 'Add "ID: { test: NAME, points: 10 }" to checks.yaml.');
    if (tested.every(({ revealed }) => revealed)) return;
    for (const { kind, spec } of tested.flatMap(({ revealed }) => revealed?.expect ?? [])) {
        const name = kind === "test" ? (spec as { name: string }).name.split(/::|\./).at(-1)!.split(/[*[]/)[0]! : "";
        const [path] =
            [...files].find(([one, content]) => name && !isHiddenTest(one) && textOf(content).includes(name)) ?? [];
        if (path !== undefined)
            header.note(
                ["suite"],
                "lesson.hidden-test-published",
                `Students can read the hidden test ${name}, because they get ${SUITE_FOLDER}/${path}.`,
                'Move it to a file or a folder with "hidden" in its name.',
            );
    }
}
