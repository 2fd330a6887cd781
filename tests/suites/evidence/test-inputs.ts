/** Everything that decides whether a test file with a guest passes, besides the VM image. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { codeInputs } from "../../../src/authoring/passes/code-inputs";
import { ADDED_INPUT, imageInput, indexInput } from "../../../src/authoring/passes/image-inputs";
import type { Inputs, Used } from "../../../src/authoring/passes/inputs";
import { declaredBy } from "../../../src/authoring/passes/lesson-inputs";
import { shortHash } from "../../../src/host/fingerprint/module";
import { root } from "../../../src/host/project";
import { ADDED_IMAGES, packNamed } from "../../../src/image-builder/packs/list";
import type { Lesson } from "../../../src/lesson/lesson";
import { Dependencies, isSource } from "../selection/dependencies";
import { readText } from "../selection/project";
import { inBrowser, type TestFile } from "../selection/test-files";

/** Runs write them. */
const RECORDS = /\/(passes|durations)\.json$/;
/** The page is built from these. */
const PAGE = /^(src\/(?!cli\/|image-builder\/)|static\/|lessons\/(?!README\.md)|package-lock\.json|vite\.config\.ts)/;

export const hashOfContent = (paths: readonly string[]): string =>
    shortHash(
        paths
            .filter(path => !RECORDS.test(path))
            .map(path => `${path} ${shortHash(readFileSync(join(root, path)))}`)
            .join("\n"),
    );

/** `files`: all of the project's. */
export function testInputs(files: readonly string[], code: ReturnType<typeof codeInputs>): (file: TestFile) => Inputs {
    // only tests are read for the files that they name: what the image builder names counts through the image
    const graph = new Dependencies(files, path => (path.startsWith("tests/") ? readText(path) : ""));
    let page: string | undefined;
    return ({ path, project }) => {
        const reached = [...graph.closure([path], ["imports", "named"])];
        const modules = reached.filter(one => isSource(one) && /^(src|tests)\//.test(one));
        if (modules.includes("src/cli/bootstrap.mjs")) modules.push("src/cli/main.ts");
        const named = reached.filter(one => !modules.includes(one));
        const data = files.filter(file => named.some(one => `${file}/`.startsWith(`${one}/`)));
        return {
            // the command line also leads to `npm test` and `bench`
            ...code(modules, one => one.startsWith("tests/") && !modules.includes(one)),
            ...(data.length > 0 && { "the files that it reads": hashOfContent(data) }),
            ...(inBrowser(project) && { page: (page ??= hashOfContent(files.filter(file => PAGE.test(file)))) }),
        };
    };
}

export function contentOf(packs: readonly string[]): Used {
    return packs
        .map(packNamed)
        .flatMap(({ name, images, index }) => [
            ...images.map(imageInput),
            ...(index ? [indexInput(index)] : []),
            ...(name === ADDED_IMAGES ? [ADDED_INPUT] : []),
        ]);
}

/** What counts whether or not a trace shows it. `prebuilt`: the lessons whose checkpoints it starts from. */
export const declaredByTest = ({ tests }: TestFile, prebuilt: readonly Lesson[]): Used => [
    ...contentOf(tests),
    ...prebuilt.flatMap(declaredBy),
];
