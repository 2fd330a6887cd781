/** Reads the part of the Dockerfile language that the images in vm-images/hub use, and refuses the rest. */
import { posix } from "node:path";
import { DockerfileParser, type Instruction, ModifiableInstruction, type PropertyInstruction } from "dockerfile-ast";
import { DrydockError } from "../../../shared/errors";
import type { RuntimeSettings } from "../formats/oci-folder";

export interface Copy {
    kind: "copy";
    /** Paths in the build context. */
    sources: string[];
    /** Absolute. It ends with a slash if it names a folder to copy into. */
    target: string;
    mode?: number;
    /** "user" or "user:group", by name or number. */
    owner?: string;
}

/** An instruction that changes files. */
export type FileStep = Copy | { kind: "run"; command: string } | { kind: "folder"; path: string };

export interface Interpreted {
    settings: RuntimeSettings;
    steps: FileStep[];
    /** The instructions after FROM, each on one line. */
    lines: string[];
}

const DEFAULT_PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

const flagsOf = (instruction: Instruction): string[] =>
    instruction instanceof ModifiableInstruction ? instruction.getFlags().map(flag => flag.toString()) : [];

const oneLine = (instruction: Instruction): string =>
    [instruction.getKeyword(), ...flagsOf(instruction), instruction.getArgumentsContent() ?? ""]
        .join(" ")
        .replace(/\s+/g, " ")
        .trim();

const refused = (what: string, advice = "Do it in the image's recipe instead."): DrydockError =>
    new DrydockError("image.dockerfile", `The image's Dockerfile has ${what}.`, advice);

const unsupported = (line: string): DrydockError => refused(`\`${line}\`, which Drydock's builder does not support`);

function parse(text: string): { parent: string; instructions: Instruction[] } {
    const [first, ...instructions] = DockerfileParser.parse(text).getInstructions();
    const parent = first && /^FROM (\S+)$/.exec(oneLine(first))?.[1];
    if (!parent) throw refused("no plain FROM as its first instruction", "Begin it with `FROM <image>`.");
    return { parent, instructions };
}

/** The image after FROM; undefined for "scratch". Throws "image.dockerfile". */
export function parentOf(text: string): string | undefined {
    const { parent } = parse(text);
    return parent === "scratch" ? undefined : parent;
}

/** `inherited`: the parent's settings. `args`: values for ARG. Throws "image.dockerfile". */
export function interpret(
    text: string,
    inherited: RuntimeSettings | undefined,
    args: Readonly<Record<string, string | undefined>>,
): Interpreted {
    const settings: RuntimeSettings = structuredClone(inherited ?? { Env: [DEFAULT_PATH] });
    const environment = new Map(
        settings.Env?.map(entry => [entry.slice(0, entry.indexOf("=")), entry.slice(entry.indexOf("=") + 1)]),
    );
    const declared = new Map<string, string>();
    const steps: FileStep[] = [];
    const lines: string[] = [];
    let ownCommand = false;

    for (const instruction of parse(text).instructions) {
        const line = oneLine(instruction);
        const rest = (instruction.getArgumentsContent() ?? "").trim();
        lines.push(line);
        const expand = (word: string): string =>
            word.replace(/\$(?:(\w+)|\{(\w+)\})?/g, (_whole, bare?: string, braced?: string) => {
                const name = bare ?? braced;
                // the parser removes quotes and escapes, after which a literal $ looks like a variable
                if (name === undefined || /\\\$|(?:^|=)'[^']*\$/.test(rest)) throw unsupported(line);
                return environment.get(name) ?? declared.get(name) ?? "";
            });
        const words = (): string[] => (jsonList(rest) ?? rest.split(/\s+/)).map(expand);
        const properties = (): [string, string | undefined][] =>
            (instruction as PropertyInstruction).getProperties().map(property => {
                const value = property.getValue();
                return [property.getName(), value === null ? undefined : expand(value)];
            });
        const assignments = (): [string, string][] =>
            properties().map(([name, value]) => {
                if (value === undefined) throw unsupported(line);
                return [name, value];
            });
        const command = (): string[] => jsonList(rest) ?? ["/bin/sh", "-c", rest];
        const absolute = (path: string): string => posix.resolve(settings.WorkingDir ?? "/", path);
        const setOf = (names: string[]) => Object.fromEntries(names.map(name => [name, {}]));
        if (rest === "" || (flagsOf(instruction).length > 0 && instruction.getKeyword() !== "COPY"))
            throw unsupported(line);

        switch (instruction.getKeyword()) {
            case "ARG":
                for (const [name, fallback] of properties()) declared.set(name, args[name] ?? fallback ?? "");
                break;
            case "LABEL":
                settings.Labels = { ...settings.Labels, ...Object.fromEntries(assignments()) };
                break;
            case "ENV":
                for (const [name, value] of assignments()) environment.set(name, value);
                break;
            case "EXPOSE":
                settings.ExposedPorts = {
                    ...settings.ExposedPorts,
                    ...setOf(words().map(port => (port.includes("/") ? port : `${port}/tcp`))),
                };
                break;
            case "VOLUME":
                settings.Volumes = { ...settings.Volumes, ...setOf(words()) };
                steps.push(...words().map(path => ({ kind: "folder" as const, path: absolute(path) })));
                break;
            case "WORKDIR":
                settings.WorkingDir = absolute(expand(rest));
                steps.push({ kind: "folder", path: settings.WorkingDir });
                break;
            case "USER":
                settings.User = expand(rest);
                break;
            case "STOPSIGNAL":
                settings.StopSignal = expand(rest);
                break;
            case "ENTRYPOINT":
                settings.Entrypoint = command();
                // the parent's CMD was meant for the parent's entrypoint
                if (!ownCommand) delete settings.Cmd;
                break;
            case "CMD":
                settings.Cmd = command();
                ownCommand = true;
                break;
            case "COPY":
                steps.push(copyOf(instruction as ModifiableInstruction, expand, absolute));
                break;
            case "RUN":
                steps.push({ kind: "run", command: rest });
                break;
            default:
                throw unsupported(line);
        }
    }
    settings.Env = [...environment].map(([name, value]) => `${name}=${value}`);
    return { settings, steps, lines };
}

/** The exec form: a JSON list of strings. Anything else is the shell form, as in Docker. */
function jsonList(text: string): string[] | undefined {
    return /^\[\s*(?:"(?:[^"\\]|\\.)*"\s*(?:,\s*(?=")|(?=\])))*\]$/.test(text)
        ? (JSON.parse(text) as string[])
        : undefined;
}

function copyOf(
    instruction: ModifiableInstruction,
    expand: (word: string) => string,
    absolute: (path: string) => string,
): Copy {
    const line = oneLine(instruction);
    const sources = instruction.getArguments().map(argument => expand(argument.getValue()));
    const target = sources.pop();
    const intoFolder = target !== undefined && /(?:^|\/)\.?$/.test(target);
    if (target === undefined || sources.length === 0 || (sources.length > 1 && !intoFolder)) throw unsupported(line);
    // patterns, the JSON form and here-documents
    if (sources.some(source => /[*?["<]/.test(source))) throw unsupported(line);
    const copy: Copy = { kind: "copy", sources, target: posix.join(absolute(target), intoFolder ? "/" : "") };
    for (const flag of instruction.getFlags()) {
        const value = expand(flag.getValue() ?? "");
        if (flag.getName() === "chmod" && /^[0-7]{3,4}$/.test(value)) copy.mode = parseInt(value, 8);
        else if (flag.getName() === "chown" && value !== "") copy.owner = value;
        else throw unsupported(line);
    }
    return copy;
}
