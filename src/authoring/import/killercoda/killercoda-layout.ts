/** Where the scenarios of a repository are, and their order: by structure.json, by Katacoda's pathway, or by name. */
import { posix } from "node:path";
import { DrydockError } from "../../../shared/errors";
import { JsonFile } from "../json-file";
import type { ImportReport } from "../report";
import { byName, textOf, within, type SourceFiles } from "../source";

export interface ScenarioFolder {
    folder: string;
    /** structure.json says so. */
    title: string | undefined;
}

/** In the order of the course, each once. Throws "import.no-scenario". */
export function scenariosIn(files: SourceFiles, report: ImportReport): ScenarioFolder[] {
    const all = scenarioFolders(files);
    if (all.length === 0)
        throw new DrydockError(
            "import.no-scenario",
            "There is no index.json in this folder, nor in a folder below it.",
            "Give the folder of a Killercoda scenario, or the one that holds a course's scenarios.",
        );
    const found: ScenarioFolder[] = [];
    const visited = new Set<string>();
    const holds = (folder: string) => all.some(one => one === folder || isBelow(one, folder));

    const listed = (json: JsonFile, folder: string): string[] =>
        Array.from({ length: json.count("items") }).flatMap((_item, index) => {
            const path = json.string("items", index, "path");
            const named = path === undefined ? undefined : within(folder, path);
            if (named !== undefined && holds(named)) {
                visit(named, json.string("items", index, "title"));
                return [named];
            }
            report.add(
                "import.missing",
                { file: json.file, line: json.lineOf("items", index) },
                `There is no scenario in the folder "${path ?? ""}".`,
                "Correct the path in structure.json, or add the folder with its index.json.",
            );
            return [];
        });

    const visit = (folder: string, title?: string): void => {
        if (visited.has(folder)) return;
        visited.add(folder);
        if (all.includes(folder)) found.push({ folder, title });
        const structure = listIn(files, posix.join(folder, "structure.json"), report);
        if (structure && listed(structure, folder).length > 0) return;
        const start = folder === "" ? "" : `${folder}/`;
        const inner = all.flatMap(one => (isBelow(one, folder) ? start + one.slice(start.length).split("/")[0]! : []));
        const first = pathwayOf(files, folder, report).filter(one => inner.includes(one));
        for (const one of [...first, ...inner.sort(byName)]) visit(one);
    };
    visit("");

    for (const folder of all.filter(one => !visited.has(one)))
        report.add(
            "import.skipped",
            { file: posix.join(folder, "index.json"), line: 1 },
            "This scenario was skipped: structure.json does not list it.",
            "Add it there, or import its folder by itself.",
        );
    return found;
}

const isBelow = (path: string, folder: string): boolean =>
    path !== folder && (folder === "" || path.startsWith(`${folder}/`));

/** Within a scenario, an index.json is more likely an app's own, unless it has steps and is no asset. */
function scenarioFolders(files: SourceFiles): string[] {
    const folders = [...files.keys()]
        .filter(path => posix.basename(path) === "index.json")
        .map(path => path.replace(/\/?index\.json$/, ""));
    const describes = (folder: string) => /"details"\s*:/.test(textOf(files, posix.join(folder, "index.json")) ?? "");
    return folders.filter(folder =>
        folders.every(
            outer =>
                !isBelow(folder, outer) ||
                !describes(outer) ||
                (describes(folder) && !isBelow(`${folder}/`, posix.join(outer, "assets"))),
        ),
    );
}

/** The folders that Katacoda's list for `folder` names. Unlike structure.json, it hides none. */
function pathwayOf(files: SourceFiles, folder: string, report: ImportReport): string[] {
    const names = [posix.join(folder, "pathway.json"), `${folder || "homepage"}-pathway.json`];
    return names.flatMap(name => {
        const json = listIn(files, name, report);
        return Array.from({ length: json?.count("courses") ?? 0 }).flatMap((_item, index) => {
            const id = json?.string("courses", index, "course_id") ?? json?.string("courses", index, "id");
            return id === undefined ? [] : (within(folder, id) ?? []);
        });
    });
}

/** undefined if there is no such file, or if it is not JSON: the scenarios do not depend on it. */
function listIn(files: SourceFiles, file: string, report: ImportReport): JsonFile | undefined {
    const text = textOf(files, file);
    if (text === undefined) return undefined;
    try {
        return new JsonFile(file, text);
    } catch (thrown) {
        if (!(thrown instanceof DrydockError)) throw thrown;
        report.addError("import.left-out", file, "The scenarios are in the order of their folders' names", thrown);
        return undefined;
    }
}
