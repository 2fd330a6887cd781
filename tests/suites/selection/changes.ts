/** What a set of changed files calls for, besides the unit and integration tests, which Vitest finds by their imports. */
import { packs } from "../../../src/image/builder/packs/list";
import { packsOfLesson } from "../../../src/authoring/lesson-packs";
import { Dependencies, isSource } from "./dependencies";
import type { LessonEntry } from "./project";
import { hasGuest, inBrowser, type TestFile } from "./test-files";
import { recipeFiles } from "../recipe-files";

const CONFIGURATION =
    /^(package(-lock)?\.json|vite\.config\.ts|tests\/(suites\/(projects|unit-groups)|unit\/web\/ui\/(set-up|equal-bytes))\.ts|tests\/tools\/style\/.*|eslint\.config\.js|\.prettier\w+(\.json)?)$|tsconfig[\w.]*\.json$/;

/** No import leads from a test to the page or the VM image that it uses. */
const PAGE = /^(src\/(?!cli\/|image\/)|static\/)/;
const IMAGE = /^(src\/image\/|vm-images\/(?!README\.md))/;

/** The registry makes every test import every kind. Its own tests and one lesson prove a kind. */
const CHECK_KIND = /^src\/course\/checks\/kinds\/([^/]+)\//;
const CHECKS_ON_ENGINE = "tests/machine/checks.test.ts";

/** It reads every module, and imports none. */
const ARCHITECTURE = "tests/architecture.test.ts";

export class Changes {
    /** Those that were not deleted. */
    readonly #existing: string[];
    /** The tools or their configuration have changed. */
    readonly everything: boolean;
    readonly #graph: Dependencies;
    readonly #kinds: Set<string>;
    /** Without those of check kinds. */
    readonly #others: string[];

    /** `files`: those that exist. */
    constructor(
        readonly paths: readonly string[],
        files: readonly string[],
        read: (path: string) => string,
    ) {
        const present = new Set(files);
        this.#existing = paths.filter(path => present.has(path));
        this.everything = paths.some(path => CONFIGURATION.test(path));
        this.#graph = new Dependencies(files, read);
        this.#kinds = new Set(paths.flatMap(path => CHECK_KIND.exec(path)?.[1] ?? []));
        this.#others = paths.filter(path => !CHECK_KIND.test(path));
    }

    /** For Vitest's `related`. Undefined if it cannot tell: any test may read a file that is no module. */
    get modules(): string[] | undefined {
        const isModule = (path: string): boolean => isSource(path) && /^(src|tests)\//.test(path);
        return !this.everything && this.paths.every(isModule) ? [...this.#existing, ARCHITECTURE] : undefined;
    }

    /** Whether a file has changed that is one of `places`, or lies below one. */
    within(...places: string[]): boolean {
        return this.paths.some(path => places.some(place => `${path}/`.startsWith(`${place}/`)));
    }

    /** For a file that is slow or has a guest. Most source affects most slow tests, so that is left to the weekly run. */
    affectsTest({ path, project, slow, tests }: TestFile): boolean {
        const loaded = this.#graph.closure([path], ["imports"]);
        const changed = this.#others.filter(one => loaded.has(one));
        if (changed.some(one => one.startsWith("tests/")) || tests.some(pack => this.#affectsPack(pack))) return true;
        if (slow || !hasGuest(project)) return false;
        return (
            this.everything ||
            changed.length > 0 ||
            this.#others.some(one => IMAGE.test(one) || (inBrowser(project) && PAGE.test(one))) ||
            (path === CHECKS_ON_ENGINE && this.#kinds.size > 0)
        );
    }

    /** Those that have changed, and for each changed check kind the cheapest that uses it. */
    lessonsAmong(lessons: readonly LessonEntry[]): LessonEntry[] {
        const cheapestFirst = lessons
            .flatMap(entry => (entry.lesson ? { entry, lesson: entry.lesson } : []))
            .filter(({ lesson }) => !lesson.cluster)
            .map(one => ({ ...one, builds: packsOfLesson(one.lesson).length }))
            .sort(
                (one, other) =>
                    +one.entry.vmOnly - +other.entry.vmOnly ||
                    one.builds - other.builds ||
                    one.lesson.steps.length - other.lesson.steps.length,
            );
        const users = [...this.#kinds].map(
            kind =>
                cheapestFirst.find(({ lesson }) =>
                    lesson.steps.some(step => step.expect.some(check => check.kind === kind)),
                )?.entry,
        );
        return lessons.filter(entry => this.within(entry.folder) || users.includes(entry));
    }

    #affectsPack(name: string): boolean {
        const { images } = packs.find(pack => pack.name === name)!;
        return this.within(
            ...images.flatMap(({ folder }) => [
                `vm-images/hub/${folder}`,
                ...recipeFiles(folder),
                `src/image/builder/dpkg/effects/${folder}.ts`,
            ]),
        );
    }
}
