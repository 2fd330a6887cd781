/** A project's folder, read as the page reads one that a student drops. */
import { lstat, readdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { decodeText } from "../../shared/bytes/bytes";
import { asDrydockError, DrydockError } from "../../shared/errors";
import { isWanted, select, type Incoming } from "../../course/workspace/transfer/incoming";

export interface Project {
    /** By path below the folder. */
    files: ReadonlyMap<string, { content: Uint8Array; executable: boolean }>;
    /** The files that `docker compose` reads without options; none if the project has only a Dockerfile. */
    composeFiles: string[];
    /** Paths of symbolic links, which are left out. */
    links: string[];
}

/** In the order in which Compose looks for them. */
const COMPOSE_FILES = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

/** Rejects with "frozen.no-project", and as `select` does. */
export async function readProject(folder: string, shown: string): Promise<Project> {
    const noProject = (message: string) =>
        new DrydockError("frozen.no-project", message, "Name the folder that has the Dockerfile or the compose.yaml.");
    if (!(await stat(folder).catch(() => undefined))?.isDirectory()) throw noProject(`${shown} is not a folder.`);
    const top = await readdir(folder);
    const main = COMPOSE_FILES.find(name => top.includes(name));
    if (main === undefined && !top.includes("Dockerfile"))
        throw noProject(`${shown} has neither a Dockerfile nor a Compose file.`);
    const override = COMPOSE_FILES.map(name => name.replace(".", ".override.")).find(name => top.includes(name));
    try {
        const { files, links } = await select(entriesOf(folder, ""), shown);
        const contents = new Map<string, { content: Uint8Array; executable: boolean }>();
        for (const file of files) {
            const content = await file.read();
            const executable = file.executable === true || decodeText(content.subarray(0, 2)) === "#!";
            contents.set(file.path, { content, executable });
        }
        const composeFiles = main === undefined ? [] : [main, ...(override === undefined ? [] : [override])];
        return { files: contents, composeFiles, links };
    } catch (thrown) {
        throw asDrydockError(thrown, "frozen.no-project", `${shown} cannot be read.`, "Check that you may read it.");
    }
}

async function* entriesOf(folder: string, above: string): AsyncGenerator<Incoming> {
    for (const name of (await readdir(join(folder, above))).sort()) {
        const path = above + name;
        const found = await lstat(join(folder, path));
        if (found.isSymbolicLink()) yield { kind: "link", path };
        else if (found.isDirectory() && isWanted(name)) yield* entriesOf(folder, `${path}/`);
        else if (found.isFile()) {
            const read = () => readFile(join(folder, path));
            yield { kind: "file", path, size: found.size, executable: (found.mode & 0o100) !== 0, read };
        }
    }
}

export function textIn({ files }: Project, path: string): string | undefined {
    const file = files.get(path);
    return file && decodeText(file.content);
}

export const packageManifests = (project: Project): unknown[] =>
    [...project.files.keys()]
        .filter(path => /(^|\/)package\.json$/.test(path))
        .flatMap(path => {
            try {
                return [JSON.parse(textIn(project, path)!) as unknown];
            } catch {
                return []; // npm has not read it either, or the build would have failed
            }
        });
