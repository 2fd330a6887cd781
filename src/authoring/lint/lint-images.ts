/** Images that a lesson uses without naming them in requires.images, wherever they stand in its files. */
import { parseDocument } from "../../course/format/markdown/document";
import { baseImages } from "../../course/format/requirements/base-images";
import { textOf, type FileContent } from "../../course/format/file-tree";
import { headerSchema } from "../../course/format/schema/schema";
import { chooseVariables, substitute } from "../../course/format/variables";
import { YamlFile } from "../../course/format/yaml/yaml-file";
import { imagesOfLine, imagesOfServices } from "./image-names";
import { typedLines, type TypedLine } from "./lint-typed";

export interface UsedImage {
    ref: string;
    file: string;
    line: number;
    /** The lesson cannot work without it. Elsewhere a step may be about a pull that fails. */
    needed: boolean;
}

/** Of the lesson in `folder`, readable or not, except images that one of its own commands makes. */
export function usedImages(folder: string, files: ReadonlyMap<string, FileContent>): UsedImage[] {
    const text = (name: string) => {
        const content = files.get(`${folder}/${name}`);
        return typeof content === "string" ? content : "";
    };
    // the commands of one entry are named by its first line: YAML may have folded them
    const scenes = setupScripts(folder, files).flatMap(({ text: script, file, line }) =>
        commandLines(script, file, line).map(one => ({ ...one, line })),
    );
    const { fences } = parseDocument(text("lesson.md"));
    const prose = fences.flatMap(({ action, code, line }) =>
        action.kind === "run" && !action.fails ? commandLines(code, `${folder}/lesson.md`, line + 1) : [],
    );
    const inFiles = [...files]
        .filter(([path]) => path.startsWith(`${folder}/`))
        .flatMap(([path, content]) =>
            typeof content === "string" ? imagesOfFile(path, content).map(use => ({ ...use, file: path })) : [],
        );
    const saved = fences.flatMap(({ action, code, line }) =>
        action.kind === "save"
            ? imagesOfFile(action.path, code).map(use => ({
                  ...use,
                  file: `${folder}/lesson.md`,
                  line: use.line + line,
                  needed: false,
              }))
            : [],
    );
    const typed = [...scenes, ...typedLines(`${folder}/solve.sh`, text("solve.sh")), ...prose].map(
        ({ text: line, ...place }) => ({ ...imagesOfLine(line), place }),
    );
    const made = new Set(
        [
            ...typed.flatMap(one => one.made),
            ...madeByScripts(folder, files),
            ...[...inFiles, ...saved].flatMap(use => (use.built ? [use.ref] : [])),
        ].map(withoutLatest),
    );
    const isScene = new Set(scenes.filter(({ text: line }) => !line.includes("||")).map(placeOf));
    return [
        ...typed.flatMap(({ used, place }) =>
            used.map(ref => ({ ref, ...place, needed: isScene.has(placeOf(place)) })),
        ),
        ...[...inFiles, ...saved].filter(({ built }) => !built),
    ]
        .filter(({ ref }) => !/[$`{]/.test(ref) && !made.has(withoutLatest(ref)))
        .map(({ ref, file, line, needed }) => ({ ref, file, line, needed }));
}

/** What the workspace's shell scripts build when they get no arguments, with one student's values. */
function madeByScripts(folder: string, files: ReadonlyMap<string, FileContent>): string[] {
    const scripts = [...files].filter(([path]) => path.startsWith(`${folder}/start/`) && path.endsWith(".sh"));
    if (scripts.length === 0) return [];
    const { header } = parseDocument(textOf(files.get(`${folder}/lesson.md`)));
    const variables = chooseVariables(new YamlFile(folder, header?.text ?? "{}").check(headerSchema)?.vars ?? {}, "");
    return scripts.flatMap(([path, content]) => {
        const script = substitute(textOf(content), variables).replace(/\$\{\w+:-([^{}]*)\}/g, "$1");
        return commandLines(script, path, 1).flatMap(({ text }) => imagesOfLine(text).made);
    });
}

const withoutLatest = (ref: string): string => ref.replace(/:latest$/, "");

const placeOf = ({ file, line }: { file: string; line: number }) => `${file}:${line}`;

interface Scene {
    run?: unknown;
}

/** The entries of `prepare.run`, of the lesson and of its steps. */
export const setupScripts = (folder: string, files: ReadonlyMap<string, FileContent>): TypedLine[] => [
    ...headerScene(`${folder}/lesson.md`, textOf(files.get(`${folder}/lesson.md`))),
    ...stepScenes(folder, textOf(files.get(`${folder}/checks.yaml`))),
];

function headerScene(file: string, text: string): TypedLine[] {
    const { header } = parseDocument(text);
    if (!header?.text.includes("prepare:")) return [];
    const yaml = new YamlFile(file, header.text, header.line);
    return sceneLines(yaml, ["prepare"], (yaml.value as { prepare?: Scene } | undefined)?.prepare);
}

function stepScenes(folder: string, text: string): TypedLine[] {
    if (!text.includes("prepare:")) return [];
    const yaml = new YamlFile(`${folder}/checks.yaml`, text);
    return Object.entries((yaml.value ?? {}) as Record<string, { prepare?: Scene } | null>).flatMap(([id, step]) =>
        sceneLines(yaml, [id, "prepare"], step?.prepare),
    );
}

function sceneLines(yaml: YamlFile, path: (string | number)[], scene: Scene | null | undefined): TypedLine[] {
    const run: unknown[] = Array.isArray(scene?.run) ? scene.run : [];
    return run.flatMap((command, index) => {
        const line = yaml.lineOf([...path, "run", index]);
        return typeof command === "string" ? { text: command, file: yaml.file, line } : [];
    });
}

/** Each command with the line on which it begins; one that goes on after a backslash is one. */
function commandLines(code: string, file: string, firstLine: number): TypedLine[] {
    const commands: TypedLine[] = [];
    let goesOn = false;
    code.split("\n").forEach((text, index) => {
        if (goesOn) commands.at(-1)!.text += ` ${text.replace(/\\$/, "")}`;
        else commands.push({ text: text.replace(/\\$/, ""), file, line: firstLine + index });
        goesOn = text.endsWith("\\");
    });
    return commands;
}

/** What a Dockerfile starts from, and what the services of a compose file run; `built`: a service builds it itself. */
function imagesOfFile(path: string, text: string): { ref: string; line: number; needed: boolean; built: boolean }[] {
    if (/(^|\/)([^/]*\.)?Dockerfile[^/]*$/.test(path))
        return baseImages(text).map(use => ({ ...use, needed: /\/(start|solution)\//.test(path), built: false }));
    if (!/(^|[/.-])compose[^/]*\.ya?ml$/.test(path)) return [];
    return imagesOfServices(new YamlFile(path, text)).map(use => ({ ...use, needed: false }));
}
