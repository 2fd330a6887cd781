/** The code that decides a stage's output: its modules, and all that they import except what is listed here. */
import { relative, resolve, sep } from "node:path";
import { CodeGraph, hashOfFiles, type CodeFile } from "../../host/fingerprint/code-graph";
import { root } from "../../host/project";

const LEFT_OUT = [
    // general helpers, and what runs a build: they put nothing into its output
    /^src\/(base\/|internet\/hub\/(oci-error|names|digest)\.)/,
    /^src\/host\/(project|cache|as-root|debian-packages|current-image|file-bundle)\./,
    /^src\/image-builder\/workshop\/(stage|stage-code|reporter|build-lock|turns|program|host-packages|go-toolchain)\./,
    // a stage names its own share of these among its inputs, so that one pin or image does not rebuild all others
    /^src\/image-builder\/(pins\/(lock|bundle-lock|pinned|debian)|stages\/container-images|packs\/list)\./,
    /^src\/(lesson\/|authoring\/(lesson-packs|passes\/))/,
    // these operate a guest; what an earlier version saved with them must open in every later one anyway
    /^src\/(agent|docker|guest|engine|workspace|storage|vm\/(worker|kept))\//,
    /^src\/(host\/headless|internet\/router|authoring\/solve-run)\./,
    /^src\/vm\/(remote-machine|node\/(?!patch-emulator|watched-machine))/,
    /^src\/machine\/(machine|errors|busy|wire-error|image\/deflate)\./,
];

const graph = new CodeGraph(() => "errors");

/** `modules`: absolute, or from the project's root. */
export const stageFiles = (modules: readonly string[]): Map<string, CodeFile> =>
    graph.closure(
        modules.map(path => relative(root, resolve(root, path)).replaceAll(sep, "/")),
        path => LEFT_OUT.some(pattern => pattern.test(path)),
    );

export const hashOfStageCode = (modules: readonly string[]): string => hashOfFiles(stageFiles(modules).values());
