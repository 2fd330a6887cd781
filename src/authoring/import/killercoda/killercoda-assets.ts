/** `details.assets`: files that a scenario puts into the machine. */
import { posix } from "node:path";
import { shellWord } from "../../../shared/text/shell-word";
import type { FileContent } from "../../../course/format/file-tree";
import { isScenePath } from "../../../course/format/schema/setup-schema";
import { inWorkspace } from "../home-folder";
import type { ScriptReader } from "./killercoda-scripts";
import { clashes } from "../lesson-files";
import type { SceneBuilder } from "../setup";
import { within } from "../source";

const WORKSPACE = "/workspace";

/** Those of /root and below are the student's, and go to start/; the others to prepare/. */
export function putAssets(reader: ScriptReader, scene: SceneBuilder, lessonFiles: Map<string, FileContent>): void {
    const { json, report, folder } = reader;
    for (const host of json.keys("details", "assets"))
        for (let index = 0; index < json.count("details", "assets", host); index++) {
            const path = ["details", "assets", host, index];
            const place = { file: json.file, line: json.lineOf(...path) };
            const named = json.string(...path, "file");
            if (host !== "host01")
                report.add(
                    "import.changed",
                    place,
                    `This file is for the machine ${host}, but the sandbox is one machine; it goes there.`,
                    "Leave it out if the lesson does not need it.",
                );
            const found = named === undefined ? [] : matching(reader, named);
            if (found.length === 0) {
                report.add(
                    "import.missing",
                    place,
                    `The asset ${named ?? ""} is missing in ${posix.join(folder, "assets")}.`,
                    "Add the file and import again, or take care of it where a script or a text names it.",
                );
                continue;
            }
            const folderThere = targetFolder(json.string(...path, "target") ?? "/root");
            const mode = json.string(...path, "chmod");
            for (const { name, from } of found) {
                const target = posix.join(folderThere, name);
                if (!isScenePath(target) || clashes(target.replace(`${WORKSPACE}/`, "start/"), lessonFiles)) {
                    report.add(
                        "import.left-out",
                        place,
                        `The asset ${name} cannot go to ${target}: the path has a backslash, or would be both a file and a folder.`,
                        "Give it another target and import again.",
                    );
                    continue;
                }
                put(reader, from, target, scene, lessonFiles);
                if (mode !== undefined && /^[\w+=,-]+$/.test(mode)) scene.run(`chmod ${mode} ${shellWord(target)}`);
            }
        }
}

function put(
    { files, report, texts }: ScriptReader,
    from: string,
    target: string,
    scene: SceneBuilder,
    lessonFiles: Map<string, FileContent>,
): void {
    const content = files.get(from)!;
    const isDockerfile = /(?:^|\/)(?:[^/]*\.)?Dockerfile[^/]*$/.test(from);
    const moved = typeof content === "string" && !isDockerfile ? inWorkspace(content, from, report) : content;
    if (typeof moved === "string")
        texts.push({ text: moved, place: { file: from, line: 1 }, runs: from.endsWith(".sh") });
    if (target.startsWith(`${WORKSPACE}/`)) lessonFiles.set(`start/${target.slice(WORKSPACE.length + 1)}`, moved);
    else scene.put(target, moved);
}

/** "/root" and "~" are the student's folder. */
function targetFolder(target: string): string {
    const absolute = target.startsWith("/")
        ? target
        : target === "~" || target.startsWith("~/")
          ? target
          : `~/${target}`;
    return posix.normalize(absolute.replace(/^(?:~|\/root)(?=\/|$)/, WORKSPACE));
}

/** The files below assets/ that a name, a folder or a pattern means. A pattern keeps the folders below its fixed part. */
function matching({ files, folder }: ScriptReader, named: string): { name: string; from: string }[] {
    const assets = within(folder, "assets")!;
    const exact = within(folder, posix.join("assets", named.replace(/^\/+/, "")));
    if (exact !== undefined && files.has(exact)) return [{ name: posix.basename(exact), from: exact }];
    if (!named.includes("*"))
        return [...files.keys()]
            .filter(path => exact !== undefined && path.startsWith(`${exact}/`))
            .map(path => ({
                name: posix.relative(exact === assets ? assets : posix.dirname(exact!), path),
                from: path,
            }));
    const pattern = new RegExp(
        `^${named
            .replace(/[.+?^${}()|[\]\\]/g, "\\$&")
            .replace(/\*\*\/?|\*/g, stars => (stars.startsWith("**") ? ".*" : "[^/]*"))}$`,
    );
    const fixed = named.slice(0, named.indexOf("*")).replace(/[^/]*$/, "");
    return [...files.keys()]
        .filter(path => path.startsWith(`${assets}/`) && pattern.test(path.slice(assets.length + 1)))
        .map(path => ({ name: path.slice(assets.length + 1 + fixed.length), from: path }));
}
