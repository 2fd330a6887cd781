/** Which tools and unit tests a set of changed files can affect. Jobs with a guest go by their inputs: see evidence/. */
import { basename, dirname } from "node:path";
import { Dependencies, isSource } from "./dependencies";
import type { TestFile } from "./test-files";

export interface Changes {
    paths: readonly string[];
    /** Those that were not deleted. */
    existing: string[];
    /** The changed source files and their importers, types included. */
    sources: string[];
    /** The tools or their configuration have changed. */
    everything: boolean;
    /** Whether a file or folder has changed, or anything that it depends on. */
    reach(path: string): boolean;
    affectsTest(file: TestFile): boolean;
}

const CONFIGURATION =
    /^(package(-lock)?\.json|vite\.config\.ts|tests\/(suites\/(projects|unit-groups)|unit\/web\/ui\/(set-up|equal-bytes))\.ts|eslint\.config\.js|\.prettier\w+(\.json)?)$|tsconfig[\w.]*\.json$/;

/** `files`: those that exist. */
export function changesOf(paths: readonly string[], files: readonly string[], read: (path: string) => string): Changes {
    const present = new Set(files);
    const graph = new Dependencies([...files, ...paths], path => (present.has(path) ? read(path) : ""));
    const everything = paths.some(path => CONFIGURATION.test(path));
    const touched = new Set(
        paths.flatMap(path => path.split("/").map((_, at, parts) => parts.slice(0, at + 1).join("/"))),
    );
    const reach = (path: string): boolean =>
        everything || [...graph.closure([path], ["imports", "named"])].some(one => touched.has(one));

    const testData = paths.filter(path => path.startsWith("tests/") && !isSource(path));
    const tests = files.filter(path => path.endsWith(".test.ts"));

    return {
        paths,
        existing: paths.filter(path => present.has(path)),
        sources: files.filter(
            path =>
                isSource(path) &&
                !/^(lessons|vm-images)\//.test(path) &&
                [...graph.closure([path], ["imports", "types"])].some(one => touched.has(one)),
        ),
        everything,
        reach,
        affectsTest: ({ path }) => reach(path) || testData.some(data => belongsTo(data, path, tests)),
    };
}

/** A snapshot belongs to the test of its name; a fixture to the tests in the nearest folder that has any. */
function belongsTo(data: string, test: string, tests: readonly string[]): boolean {
    if (data.endsWith(".test.ts.snap")) return data === `${dirname(test)}/__snapshots__/${basename(test)}.snap`;
    for (let folder = dirname(data); folder !== "tests"; folder = dirname(folder))
        if (tests.some(one => one.startsWith(`${folder}/`))) return test.startsWith(`${folder}/`);
    return false;
}
