/**
 * Why a command failed, by the message that it printed itself. A check guesses no cause that this file can read. undefined
 * when we do not know the message: then the student reads it in the terminal.
 */
import { msg, sentences, type Translatable } from "../../../shared/i18n/message";
import type { CheckContext, CommandRecord } from "../check";
import { parseCommand, splitLine } from "../shell/command-line";
import { holderOf, callOf } from "../inspect/look";
import { meant } from "./mistyped";
import { lastLines } from "../outcome";

type Explain = (found: RegExpExecArray, record: CommandRecord, context: CheckContext) => Explained | Promise<Explained>;
/** undefined: the message has another cause. */
type Explained = Translatable | undefined;

/** What is wrong, and what to do. */
export async function whyItFailed(record: CommandRecord, context: CheckContext): Promise<Translatable | undefined> {
    if (record.code === 0) return undefined;
    const slip = meant(record);
    if (slip) return sentences(slip.why, msg("Did you mean `{command}`?", { command: slip.command }));
    for (const [pattern, explain] of known) {
        const found = pattern.exec(record.printed ?? "");
        const words = found && (await explain(found, record, context));
        if (words) return words;
    }
    return record.code === 130
        ? msg("You stopped it with Ctrl+C before it was done. Run it again and let it finish.")
        : undefined;
}

/** A line that Compose draws again and again while it works. The error itself comes after the last of them. */
const progress = /^\s*(?:\[\+\]|[\u2800-\u28ff✔✘]) .*(?:\n|$)/gmu;

/** The last lines that a failed command printed, few enough to be read without scrolling. */
export function endOf({ printed = "" }: CommandRecord): string {
    return lastLines(printed.replace(progress, "").trim() || printed, 8);
}

/** The engine's refusal to publish a port. One of the two groups has its number. */
export const PORT_TAKEN =
    /Bind for \S+?:(\d+) failed: port is already allocated|(?:listen tcp\S*|bind host port(?: for)?) (?:\[\S*?\]|[\d.]*):(\d+)\S*:(?: bind:)? address already in use/;

/** In the order in which a student can fix them. They match Docker 26 too, which checkpoints of earlier releases have. */
const known: [pattern: RegExp, explain: Explain][] = [
    [
        /no space left on device/i,
        () =>
            msg(
                "The VM's disk is full. Remove what you no longer need: `docker system prune -af` removes stopped containers and unused images.",
            ),
    ],
    [
        // only as the last words: programs that try again by themselves print it, too, and go on
        /(?:TLS handshake timeout|i\/o timeout|Client\.Timeout exceeded|connection reset by peer|unexpected EOF)[^]{0,200}$/,
        () => msg("The connection was too slow, or was lost. Your command is right: run it again."),
    ],
    [
        /Cannot connect to the Docker daemon/,
        () =>
            msg(
                "The Docker engine was not running. It restarts automatically: wait a few seconds, then run the command again.",
            ),
    ],
    [
        /["']docker (?:buildx |image )?build["'] requires (?:exactly )?1 argument/,
        (_, { command }) => folderOfBuild(command),
    ],
    [
        /["']docker ([\w ]+)["'] requires (?:exactly |at least )?\d+ arguments?/,
        ([, name]) => msg("`docker {subcommand}` needs an argument: add the name after it.", { subcommand: name! }),
    ],
    [
        /(?:failed to read dockerfile: open|resolve : lstat|Dockerfile path: lstat) (\S*?):? no such file or directory/,
        noDockerfile,
    ],
    [
        /path "([^"]+)" not found/,
        ([, path]) => msg("There is no folder `{path}` here. `ls` shows what is here.", { path: path! }),
    ],
    [
        /dockerfile parse error (?:on )?line (\d+): (.+)/i,
        ([, line, words]) =>
            msg("Line {line} of the Dockerfile is wrong: {error}. Correct it, save, and build again.", {
                line: line!,
                error: words!.trim(),
            }),
    ],
    [
        /(?:COPY|ADD) failed: .*?stat ([^\s:]+)|"\/([^"]+)": not found/,
        ([, one, other]) =>
            msg(
                "The Dockerfile copies `{path}`, but there is no such file in the build context. Check the name with `ls`.",
                { path: one ?? other! },
            ),
    ],
    [
        /(?:process "|The command ')(?:\/bin\/sh -c )?([^"']+)["'] (?:did not complete successfully: exit code|returned a non-zero code): (\d+)/,
        ([, words, code]) =>
            msg(
                "The instruction `RUN {command}` of the Dockerfile failed with exit code {code}. The output above the error message shows why.",
                { command: words!, code: code! },
            ),
    ],
    [
        /container name "\/?([^"]+)" is already in use/,
        ([, name]) =>
            msg(
                "A container called {container} already exists, running or stopped. Remove it with `docker rm -f {container}`, then run the command again.",
                { container: name! },
            ),
    ],
    [PORT_TAKEN, portTaken],
    [
        /unknown (?:shorthand )?flag: (?:'\w' in )?(-\S+)/,
        ([, name]) =>
            msg("Docker does not recognize the option `{option}` here. Check its spelling against the lesson.", {
                option: name!,
            }),
    ],
    [
        /invalid reference format/,
        () => msg("The image name is not valid: it cannot contain capital letters or spaces."),
    ],
    [
        /exec: "([^"]+)": executable file not found/,
        ([, name]) =>
            msg(
                "There is no program `{program}` in the container. Check its spelling, and remember that Docker's own options come before the image or container name.",
                { program: name! },
            ),
    ],
    [/can't (?:open|access|cd to)|No such file or directory/, volumeForFolder],
    [
        /No such container: (\S+)/,
        ([, name]) =>
            msg("There is no container called {container}. `docker ps -a` lists the ones that exist.", {
                container: name!,
            }),
    ],
    [
        /No such image: (\S+)/,
        ([, name]) => msg("There is no image {image}. `docker images` lists the ones that exist.", { image: name! }),
    ],
    [
        /container (\S+) is not running/i,
        ([, name]) =>
            msg(
                "The container {container} is not running. `docker ps -a` shows when it stopped, and `docker start` starts it.",
                { container: name! },
            ),
    ],
    [
        /cannot remove (?:a running )?container "?\/?([^\s":]*)"?.*(?:is running|force)/i,
        () => msg("A running container cannot be removed. Stop it first, or write `-f` after `docker rm`."),
    ],
    [
        /unable to remove repository reference|image is being used by|image is referenced/,
        () =>
            msg(
                "Containers still use this image. Remove them first: `docker ps -a` lists them, including stopped ones.",
            ),
    ],
    [
        /no configuration file provided: not found/,
        async (_found, _record, context) =>
            (await inWorkspace(context, ["compose.yaml", "compose.yml", "docker-compose.yml"]))
                ? msg(
                      "There is no compose file in the folder where you typed the command. Yours is in /workspace: run `cd /workspace`, then the command again.",
                  )
                : msg("There is no compose file yet. Write `compose.yaml` in the editor and save it."),
    ],
    [
        /(?:yaml: |compose project\b.*|validating \S+: |refers to undefined ).*/,
        ([words]) =>
            msg("The compose file has an error: {error}. Correct it, save, and run the command again.", {
                error: words.trim(),
            }),
    ],
];

/** `-v photos:/srv`: the container sees an empty volume instead of the folder photos. */
async function volumeForFolder(_found: RegExpExecArray, { command }: CommandRecord, context: CheckContext) {
    const names = splitLine(command)
        .flatMap(words => parseCommand(words).flags)
        .flatMap(flag => /^-v=([\w-][\w.-]*):/.exec(flag)?.[1] ?? []);
    for (const name of names)
        if ((await context.workspace.stat(name))?.kind === "folder")
            return msg("After `-v`, a folder begins with `./` or `/`: `{name}` is an empty volume. Write `./{name}`.", {
                name,
            });
    return undefined;
}

function folderOfBuild(command: string): Translatable {
    const words = splitLine(command)
        .map(parseCommand)
        .find(({ verb }) => verb.join(" ") === "docker build")?.words;
    return words && words.length > 1
        ? msg(
              "`docker build` takes one folder, but the line has {count, plural, one {# argument} other {# arguments}} besides its options: {words}.",
              { count: words.length, words: words.map(word => `\`${word}\``).join(" ") },
          )
        : msg(
              "`docker build` needs a build context, the folder with your files. Add a dot at the end of the line to use the current folder.",
          );
}

async function noDockerfile([, path = ""]: RegExpExecArray, _record: CommandRecord, context: CheckContext) {
    const name = path.slice(path.lastIndexOf("/") + 1) || "Dockerfile";
    return (await inWorkspace(context, [name]))
        ? msg(
              "Docker found no {file} in the current folder, because you are in the wrong one. Run `cd /workspace`, then build again.",
              { file: name },
          )
        : msg(
              "There is no file called {file}. Write it in the editor, with that name and without an extension, and save it.",
              { file: name },
          );
}

const inWorkspace = async ({ workspace }: CheckContext, names: readonly string[]): Promise<boolean> =>
    (await Promise.all(names.map(name => workspace.stat(name)))).some(entry => entry !== undefined);

async function portTaken([, one, other]: RegExpExecArray, _record: CommandRecord, context: CheckContext) {
    const port = Number(one ?? other);
    const holder = await holderOf(context, port);
    return holder
        ? msg(
              "Host port {port} is in use by the container {container}. Remove it with `docker rm -f {container}`, or choose another port; then run the command again.",
              { port, container: callOf(holder) },
          )
        : msg("Host port {port} was in use. Run the command again; if it still fails, choose another port.", { port });
}
