/** What a set of changed files can affect, for `--changed`. */
import { basename, dirname } from "node:path";
import { CORE, packs, withNeeds } from "../../../src/image-builder/packs/list";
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
    affectsLesson(lesson: { folder: string; packs: readonly string[] }): boolean;
}

const CONFIGURATION =
    /^(package(-lock)?\.json|vite\.config\.ts|tests\/(suites\/projects|unit\/ui\/set-up)\.ts|eslint\.config\.js|\.prettier\w+(\.json)?)$|tsconfig[\w.]*\.json$/;
const IMAGE_INPUT = /^(vm-images|src\/image-builder)\//;
const NOT_IN_IMAGE = /README\.md$|_test\.go$/;
/** The page is built from these. */
const PAGE_INPUT = /^(src\/(?!cli\/|image-builder\/)|static\/|lessons\/(?!README\.md|passes\.json))/;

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

    const changedPacks = new Set(paths.filter(path => IMAGE_INPUT.test(path) && !NOT_IN_IMAGE.test(path)).map(packOf));
    const inImage = (names: readonly string[]): boolean => withNeeds(names).some(name => changedPacks.has(name));
    const testData = paths.filter(path => path.startsWith("tests/") && !isSource(path));
    const tests = files.filter(path => path.endsWith(".test.ts"));
    const solverChanged = [...graph.closure(["src/cli/solve.ts"], ["imports"])].some(path => touched.has(path));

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
        affectsTest: ({ path, project, uses, tests: tested }) =>
            reach(path) ||
            testData.some(data => belongsTo(data, path, tests)) ||
            (project !== "unit" && inImage([...uses, ...tested])) ||
            (project === "e2e" && paths.some(one => PAGE_INPUT.test(one))),
        affectsLesson: lesson => everything || solverChanged || touched.has(lesson.folder) || inImage(lesson.packs),
    };
}

/** An input that is not in the folder of one container image counts as the core's, which affects every pack. */
function packOf(path: string): string {
    const owner = packs.find(({ images }) => images.some(({ folder }) => path.startsWith(`vm-images/hub/${folder}/`)));
    return owner?.name ?? CORE;
}

/** A snapshot belongs to the test of its name; a fixture to the tests in the nearest folder that has any. */
function belongsTo(data: string, test: string, tests: readonly string[]): boolean {
    if (data.endsWith(".test.ts.snap")) return data === `${dirname(test)}/__snapshots__/${basename(test)}.snap`;
    for (let folder = dirname(data); folder !== "tests"; folder = dirname(folder))
        if (tests.some(one => one.startsWith(`${folder}/`))) return test.startsWith(`${folder}/`);
    return false;
}
