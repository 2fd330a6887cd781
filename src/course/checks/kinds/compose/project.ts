/** Which of the engine's containers, networks and volumes belong to the project that a check looks at. */
import { msg, sentences } from "../../../../shared/i18n/message";
import type { ContainerSummary } from "../../../../machine/docker/docker";
import type { CheckContext } from "../../check";
import { endOf, whyItFailed } from "../../explain/command-error";
import { fail } from "./failures";
import { defaultName, type ComposeFile } from "./file";
import { isMap } from "./shapes";
import type { ComposeSpec } from "./spec";
import { allContainers, lastCommand, missedBy } from "../../inspect/look";
import type { Fail } from "../../outcome";

export interface Project {
    name: string;
    /** In the guest. */
    folder: string;
    /** Those of its services, without the ones that `docker compose run` made. */
    containers: ContainerSummary[];
    /** undefined if it cannot be read. */
    file: ComposeFile | undefined;
}

const label = (one: { labels: Record<string, string> }, name: string): string | undefined =>
    one.labels[`com.docker.compose.${name}`];

export const serviceOf = (one: ContainerSummary): string | undefined => label(one, "service");
export const projectOf = (one: ContainerSummary): string => label(one, "project") ?? "";

const WORKSPACE = "/workspace";
export const folderOf = ({ dir = "." }: ComposeSpec): string => (dir === "." ? WORKSPACE : `${WORKSPACE}/${dir}`);

/** The name that Compose would give to the project. */
export function nameOf(spec: ComposeSpec, file: ComposeFile | undefined): string {
    const written = file?.value["name"];
    if (spec.project !== undefined) return spec.project;
    if (typeof written === "string" && written !== "") return written;
    return defaultName(folderOf(spec));
}

const ofServices = async (context: CheckContext): Promise<ContainerSummary[]> =>
    (await allContainers(context)).filter(one => projectOf(one) !== "" && !/^true$/i.test(label(one, "oneoff") ?? ""));

const startedIn = (one: ContainerSummary): string => label(one, "project.working_dir")?.replace(/(?<=.)\/$/, "") ?? "";

/** The project with its containers; without containers it is the one that Compose would start. */
export async function projectFor(
    spec: ComposeSpec,
    file: ComposeFile | undefined,
    context: CheckContext,
): Promise<Project> {
    const all = await ofServices(context);
    const expected = nameOf(spec, file);
    const here = all.filter(one => startedIn(one) === folderOf(spec));
    // Two projects in one folder: the one that the file names, else the newest.
    const newest = here.toSorted((a, b) => b.created - a.created)[0];
    const name =
        spec.project !== undefined || newest === undefined || here.some(one => projectOf(one) === expected)
            ? expected
            : projectOf(newest);
    const containers = all.filter(
        one => projectOf(one) === name && (spec.project !== undefined || startedIn(one) === folderOf(spec)),
    );
    return { name, folder: folderOf(spec), containers, file };
}

/** Why nothing of the project is there, or why what is there is not what the step asks for. */
export async function projectProblem(
    spec: ComposeSpec,
    { name, containers, file }: Project,
    context: CheckContext,
): Promise<Fail | undefined> {
    const folder = folderOf(spec);
    const [first] = containers;
    if (first && (spec.dir === undefined || containers.some(one => startedIn(one) === folder))) return undefined;
    const all = await ofServices(context);
    const here = all.find(one => startedIn(one) === folder);
    if (here)
        return fail("compose.other-project", {
            message: msg(
                "The project is called {found}, but this step asks for {name}. Take it down with `docker compose -p {found} down`, write `name: {name}` at the top of {file}, and run `docker compose up -d`.",
                { found: projectOf(here), name, file: file?.path ?? msg("the compose file") },
            ),
            expected: name,
            found: projectOf(here),
        });
    const other = first ?? all.find(one => projectOf(one) === name) ?? all[0];
    if (other)
        return fail("compose.elsewhere", {
            message: msg(
                "Nothing from the compose file in {folder} is running. The project {project} was started from {otherFolder}. If you meant this one, run `docker compose -p {project} down`, then `cd {folder}` and `docker compose up -d`.",
                { folder, project: projectOf(other), otherFolder: startedIn(other) },
            ),
            expected: msg("a project started from {folder}", { folder }),
            found: msg("{project}, started from {folder}", { project: projectOf(other), folder: startedIn(other) }),
        });
    return notStarted(spec, context);
}

async function notStarted(spec: ComposeSpec, context: CheckContext): Promise<Fail> {
    const starting = context.running.find(({ command }) => /\bdocker(-|\s+)compose\b.*\sup\b/.test(command));
    if (starting)
        return fail("compose.being-started", {
            message: msg(
                "`{command}` is still running in terminal {terminal}, and there are no containers yet. Wait for the prompt to return, then check again.",
                { command: starting.command.trim(), terminal: starting.terminal },
            ),
            expected: msg("containers of the project"),
            found: msg("none yet"),
        });
    const last = lastCommand(context, /\bdocker(-|\s+)compose\b.*\s(up|start|create|run|down|stop|rm|kill)\b/);
    const missed = last && missedBy(context, last);
    const up = last !== undefined && /\sup\b/.test(last.command);
    const advice =
        missed !== undefined
            ? sentences(msg("Your last command could not find an image."), missed)
            : up && last.code !== 0
              ? sentences(
                    msg("Your last `docker compose up` failed."),
                    (await whyItFailed(last, context)) ??
                        msg("The end of its output shows why. Fix that error, and run it again."),
                )
              : spec.dir === undefined || spec.dir === "."
                ? msg("Start it with `docker compose up -d`.")
                : msg("Go to its folder with `cd {folder}` and start it with `docker compose up -d`.", {
                      folder: folderOf(spec),
                  });
    return fail("compose.not-started", {
        message: sentences(msg("The project is not running: it has no containers."), advice),
        expected: msg("containers of the project"),
        found: msg("none"),
        excerpt: up && last.code !== 0 ? endOf(last) : undefined,
    });
}

/** An entry below `networks` or `volumes` of the file, `{}` if it has none. */
export function declared(file: ComposeFile | undefined, section: "networks" | "volumes", key: string) {
    const entries = file?.value[section];
    const there = isMap(entries) && Object.hasOwn(entries, key);
    const entry: unknown = there ? entries[key] : undefined;
    return { there, entry: isMap(entry) ? entry : {} };
}

/** Possible names in the engine of a network or volume of the project: by its labels, by the file, by Compose's rule. */
export function engineNames(
    project: Project,
    section: "networks" | "volumes",
    key: string,
    all: readonly { name: string; labels: Record<string, string> }[],
): string[] {
    const kind = section === "networks" ? "network" : "volume";
    const labelled = all.filter(one => label(one, kind) === key && label(one, "project") === project.name);
    const { entry } = declared(project.file, section, key);
    const named = typeof entry["name"] === "string" ? entry["name"] : undefined;
    return [...labelled.map(one => one.name), named ?? (entry["external"] === true ? key : `${project.name}_${key}`)];
}

/** Networks or volumes that Compose made for the project, with their names in the file. */
export const madeFor = <One extends { name: string; labels: Record<string, string> }>(
    project: Project,
    kind: "network" | "volume",
    all: readonly One[],
): One[] => all.filter(one => label(one, "project") === project.name && label(one, kind) !== undefined);
