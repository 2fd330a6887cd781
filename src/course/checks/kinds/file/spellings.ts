/** Other ways to write the arguments of an instruction that build the same image. */
import { absolutePath, cleanPath, pathFrom } from "../../inspect/paths";
import { plainCommand, programName, withoutDot } from "../../inspect/programs";
import { isJsonList, oneLine, plainArguments, type Instruction } from "./dockerfile";

/** As written, and in the usual spellings. `all`: the whole Dockerfile, for the WORKDIR that applies. */
export function spellingsOf(one: Instruction, all: readonly Instruction[]): string[] {
    const usual = usualArguments(one.name, one.arguments);
    const spellings = [one.arguments, plainArguments(one.arguments), usual];
    if (one.name === "RUN") spellings.push(usualCommands(one.arguments), usualRequirements(usual, workdirAt(one, all)));
    if (one.name === "FROM") spellings.push(usual.replace(/(@sha256:\w+)?( AS \S+)?$/, ""));
    const workdir = one.name === "COPY" || one.name === "ADD" ? workdirAt(one, all) : undefined;
    if (workdir === undefined) return spellings;
    const sources = usual.split(" ");
    const target = sources.pop()!;
    const targets = [pathFrom(workdir, target), absolutePath(workdir, target)];
    return [...spellings, ...targets.map(path => [...sources, path].join(" "))];
}

/** pip's `--requirement=/app/a.txt` and `-qr ./a.txt` -> `-r a.txt` */
function usualRequirements(line: string, workdir: string | undefined): string {
    if (!line.includes("pip")) return line;
    return line.replace(
        / (?:-[qvU]*r ?|--requirement[ =])["']?([^\s"';&]+)["']?/g,
        (_, path: string) => ` -r ${workdir === undefined ? cleanPath(path) : pathFrom(workdir, path)}`,
    );
}

/** undefined where it comes from the base image. */
function workdirAt(one: Instruction, all: readonly Instruction[]): string | undefined {
    let workdir: string | undefined;
    for (const { name, stage, line, arguments: path } of all)
        if (name === "WORKDIR" && stage === one.stage && line < one.line && (workdir ?? path).startsWith("/"))
            workdir = absolutePath(workdir ?? "/", path);
    return workdir;
}

/** The one spelling in which complete arguments are compared. */
export function usualArguments(name: string, written: string): string {
    const line = oneLine(written);
    const list = isJsonList(line) ? (JSON.parse(line) as string[]) : undefined;
    const words = list?.map(word => (word.includes(" ") ? JSON.stringify(word) : word)).join(" ") ?? line;
    switch (name) {
        case "COPY":
        case "ADD":
        case "VOLUME":
        case "WORKDIR":
            return plainArguments(words.replace(/"([^"\s]+)"/g, "$1"));
        case "RUN":
            return plainArguments(usualCommands(words));
        case "CMD":
        case "ENTRYPOINT":
            if (!list) return plainArguments(usualCommands(line));
            // CMD may hold only the arguments of an ENTRYPOINT
            return JSON.stringify(plainCommand(name === "CMD" ? list.map(withoutDot) : list));
        case "FROM":
            return line
                .replace(/^docker\.io\/(library\/)?|^library\//, "")
                .replace(/:latest(?= |$)/, "")
                .replace(/ as /i, " AS ");
        case "EXPOSE":
            return line.replace(/\/tcp\b/gi, "");
        case "ENV":
        case "ARG":
        case "LABEL":
            return line.replace(/^([^\s=]+) (?=[^\s=]+$)/, "$1=").replace(/=(["'])([^\s"'$]*)\1(?= |$)/g, "=$2");
        default:
            return plainArguments(line);
    }
}

/** Only where a command begins: in `apt-get install python3` the name is a package's. */
export const usualCommands = (line: string): string =>
    line
        .split(/((?:&&|\|\||[;|]) ?)/)
        .map(command =>
            command
                .replace(/^\S+/, programName)
                .replace(/^python -m ?pip\b/, "pip")
                .replace(/^apt /, "apt-get ")
                .replace(/^npm i(?= |$)/, "npm install")
                .replace(/^(pip|apt-get|apk)((?: -\S+)+) (install|add)\b/, "$1 $3$2"),
        )
        .join("");
