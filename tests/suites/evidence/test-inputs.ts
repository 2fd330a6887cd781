/** Everything that decides whether a test file with a guest passes, besides the VM image. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { codeInputs } from "../../../src/authoring/passes/code-inputs";
import { ADDED_INPUT, imageInput, indexInput } from "../../../src/authoring/passes/image-inputs";
import type { Inputs, Used } from "../../../src/authoring/passes/inputs";
import { declaredBy } from "../../../src/authoring/passes/lesson-inputs";
import { shortHash } from "../../../src/image/fingerprint/module";
import { root } from "../../../src/shared/node/project";
import { ADDED_IMAGES, CORE, packNamed } from "../../../src/image/builder/packs/list";
import type { Lesson } from "../../../src/course/format/lesson";
import { Dependencies, isSource } from "../selection/dependencies";
import { readText } from "../selection/project";
import { inBrowser, type TestFile } from "../selection/test-files";

/** Runs write them. */
const RECORDS = /\/(passes|durations)\.json$/;
/** The page is built from these. */
const PAGE = /^(src\/(?!cli\/|image\/builder\/)|static\/|lessons\/(?!README\.md)|package-lock\.json|vite\.config\.ts)/;

export const hashOfContent = (paths: readonly string[]): string =>
    shortHash(
        paths
            .filter(path => !RECORDS.test(path))
            .map(path => `${path} ${shortHash(readFileSync(join(root, path)))}`)
            .join("\n"),
    );

export class TestInputs {
    readonly #graph: Dependencies;
    #page: string | undefined;

    /** `files`: all of the project's. */
    constructor(
        private readonly files: readonly string[],
        private readonly code: ReturnType<typeof codeInputs>,
    ) {
        // only tests are read for the files that they name: what the image builder names counts through the image
        this.#graph = new Dependencies(files, path => (path.startsWith("tests/") ? readText(path) : ""));
    }

    of({ path, project }: TestFile): Inputs {
        const { modules, data } = this.#reachedFrom(path);
        if (modules.includes("src/cli/bootstrap.mjs")) modules.push("src/cli/main.ts");
        if (inBrowser(project)) this.#page ??= hashOfContent(this.files.filter(file => PAGE.test(file)));
        return {
            // the command line also leads to `npm test` and `bench`
            ...this.code(modules, one => one.startsWith("tests/") && !modules.includes(one)),
            ...(data.length > 0 && { "the files that it reads": hashOfContent(data) }),
            ...(inBrowser(project) && { page: this.#page }),
        };
    }

    /** Of the test, its helpers and the files that they read. The helpers of packs' tests have tables of all images. */
    textOf({ path, tests }: TestFile): string {
        if (tests.length > 0) return readText(path);
        const { modules, data } = this.#reachedFrom(path);
        return [...modules.filter(one => one.startsWith("tests/")), ...data].map(readText).join("\n");
    }

    #reachedFrom(path: string): { modules: string[]; data: string[] } {
        const reached = [...this.#graph.closure([path], ["imports", "named"])];
        const modules = reached.filter(one => isSource(one) && /^(src|tests)\//.test(one));
        const named = reached.filter(one => !modules.includes(one));
        return { modules, data: this.files.filter(file => named.some(one => `${file}/`.startsWith(`${one}/`))) };
    }
}

function contentOf(packs: readonly string[]): Used {
    return packs
        .map(packNamed)
        .flatMap(({ name, images, index }) => [
            ...images.map(imageInput),
            ...(index ? [indexInput(index)] : []),
            ...(name === ADDED_IMAGES ? [ADDED_INPUT] : []),
        ]);
}

/**
 * What a job without a trace could have used of the core and these packs. Python is the one large image that every guest
 * has, so it counts only if `text` names it.
 */
export function possibleIn(packs: readonly string[], text: string): Used {
    const all = contentOf([CORE, ...packs]);
    return /\bpython(:|\s|["'`]|$)/m.test(text) ? all : all.filter(name => !name.startsWith("image python"));
}

/** What counts whether or not a trace shows it. `prebuilt`: the lessons whose checkpoints it starts from. */
export const declaredByTest = ({ tests }: TestFile, prebuilt: readonly Lesson[]): Used => [
    ...contentOf(tests),
    ...prebuilt.flatMap(declaredBy),
];
