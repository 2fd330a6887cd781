/** A scenario's foreground and background scripts as the scene of a lesson or of a step. */
import { inWorkspace } from "../home-folder";
import type { JsonFile } from "../json-file";
import { portsAsLocalhost, withoutKatacodaHosts } from "./katacoda-hosts";
import type { Code } from "../prose";
import type { ImportReport } from "../report";
import type { SceneBuilder } from "../setup";
import { textOf, within, type SourceFiles } from "../source";

export interface ScriptReader {
    files: SourceFiles;
    /** The scenario's. */
    folder: string;
    json: JsonFile;
    report: ImportReport;
    /** Gets all code that is read, for what it says of images. */
    texts: Code[];
}

/** "courseData" and "code" are the older names. */
const hiddenFields = ["background", "courseData"];
const shownFields = ["foreground", "code"];

/** `path`: of the step in index.json. `name`: the scripts' in prepare/. The background is first: foregrounds wait for it. */
export function scriptsFor(reader: ScriptReader, path: (string | number)[], name: string, scene: SceneBuilder): void {
    const hidden = hiddenFields.filter(field => put(reader, [...path, field], `${name}-background.sh`, scene));
    const shown = shownFields.filter(field => put(reader, [...path, field], `${name}-foreground.sh`, scene));
    if (hidden.length > 0) scene.hide();
    if (hidden.length > 0 && shown.length > 0)
        reader.report.add(
            "import.changed",
            { file: reader.json.file, line: reader.json.lineOf(...path, shown[0]!) },
            "A lesson shows all that prepares it or nothing. Here a background script runs too, so nothing is shown.",
            "Remove `hidden` from prepare if the student may see it.",
        );
}

function put(reader: ScriptReader, path: (string | number)[], name: string, scene: SceneBuilder): boolean {
    const { json, report } = reader;
    const named = json.string(...path);
    if (named === undefined) return false;
    const text = readScript(reader, named);
    if (text === undefined) {
        report.add(
            "import.missing",
            { file: json.file, line: json.lineOf(...path) },
            `The script ${named} is missing.`,
            "Add it and import again, or write what it does into prepare.",
        );
        return false;
    }
    scene.script(name, text);
    return true;
}

/** As it runs here; undefined if it is missing. Katacoda also runs scripts that came as assets. */
export function readScript({ files, folder, report, texts }: ScriptReader, named: string): string | undefined {
    for (const file of [within(folder, named), within(folder, `assets/${named}`)]) {
        const source = textOf(files, file);
        if (file === undefined || source === undefined) continue;
        const text = portsAsLocalhost(withoutKatacodaHosts(inWorkspace(source, file, report), file, report));
        texts.push({ text, place: { file, line: 1 }, runs: true });
        return text;
    }
    return undefined;
}
