/** Types a solution's line as another student might. It shares no table with the checks, so that it can find their gaps. */
import { parse } from "unbash";
import { draw } from "../../../../src/course/format/variables";

export interface Respelled {
    line: string;
    /** The line exits with 0 whatever its command did. */
    hidesStatus: boolean;
}

type Flag = [short: string | undefined, long: string, takesValue?: true];

const RUN: Flag[] = [
    ["d", "detach"],
    ["i", "interactive"],
    ["t", "tty"],
    ["p", "publish", true],
    ["e", "env", true],
    ["v", "volume", true],
    ["m", "memory", true],
    ["w", "workdir", true],
    [undefined, "rm"],
    [undefined, "name", true],
    [undefined, "network", true],
    [undefined, "cpus", true],
];

/** By subcommand: its other name, its flags, and what its first operand is. */
const COMMANDS: Record<string, [other: string, flags: Flag[], operand?: "container" | "image"]> = {
    ps: [
        "container ls",
        [
            ["a", "all"],
            ["q", "quiet"],
        ],
    ],
    run: ["container run", RUN, "image"],
    exec: ["container exec", RUN, "container"],
    logs: ["container logs", [["n", "tail", true]], "container"],
    kill: ["container kill", [], "container"],
    stop: ["container stop", [["t", "time", true]], "container"],
    start: ["container start", [], "container"],
    rm: ["container rm", [["f", "force"]], "container"],
    rmi: ["image rm", [["f", "force"]], "image"],
    history: ["image history", [], "image"],
    pull: ["image pull", [], "image"],
    push: ["image push", [], "image"],
    build: [
        "image build",
        [
            ["t", "tag", true],
            ["q", "quiet"],
            [undefined, "build-arg", true],
        ],
    ],
    "compose up": [
        "compose -f compose.yaml up",
        [
            ["d", "detach"],
            [undefined, "build"],
            [undefined, "scale", true],
        ],
    ],
    "compose down": [
        "compose --file=./compose.yaml down",
        [
            ["v", "volumes"],
            ["t", "timeout", true],
        ],
    ],
    "compose logs": ["compose -f compose.yaml logs", []],
    "compose ps": ["compose --ansi never ps", [["a", "all"]]],
};

const AROUND: [before: string, after: string, hidesStatus?: true][] = [
    ["", ""],
    ["sudo ", ""],
    ["time ", ""],
    ["env LANG=C ", ""],
    ["cd /workspace && ", ""],
    ["echo next; ", ""],
    ["", " && echo done"],
    ["( ", " )"],
    ["", " 2>&1"],
    ["", "   # as the text says"],
    ["", " 2>&1 | tail -n 500", true],
    ["", " | tee /tmp/output", true],
    ["", '; echo "status $?"', true],
    ["", " || true", true],
];

/** `idOf`: a word that stands for the container's id. Lines other than one simple command stay as they are. */
export function respell(line: string, seed: string, idOf: (container: string) => string): Respelled {
    let draws = 0;
    const pick = <T>(choices: readonly T[]): T => choices[draw(seed, `${line} ${draws++}`, choices.length)]!;
    const { commands } = parse(line);
    const only = commands.length === 1 && !commands[0]!.background ? commands[0]!.command : undefined;
    if (only?.type !== "Command" || only.name?.text !== "docker" || only.redirects.length + only.prefix.length > 0)
        return { line, hidesStatus: false };
    const words = only.args.map(({ text }) => text);
    const name = words.slice(0, words[0] === "compose" ? 2 : 1).join(" ");
    const read = name in COMMANDS ? readFlags(words.slice(name.split(" ").length), COMMANDS[name]![1]) : undefined;
    let setup = "";
    let typed = line;
    if (read) {
        const [other, , operand] = COMMANDS[name]!;
        const flags = read.flags.map(([[short, long], value]) => {
            const forms = [`--${long}`, ...(short ? [`-${short}`] : [])];
            return value === undefined ? pick(forms) : `${pick(forms)}${pick([" ", "="])}${value}`;
        });
        const shuffled = flags.map((flag): [string, number] => [flag, pick([0, 1, 2, 3])]).sort((a, b) => a[1] - b[1]);
        const [first, ...rest] = read.operands;
        let object = first;
        if (first !== undefined && operand && /^[\w./:-]+$/.test(first)) {
            const others = operand === "container" ? [idOf(first)] : /:[^/]*$/.test(first) ? [] : [`${first}:latest`];
            object = pick([first, `'${first}'`, ...others]);
            if (pick([true, false, false])) [setup, object] = [`it=${object}; `, pick(['"$it"', "${it}"])];
        }
        const all = [`docker ${pick([name, other])}`, ...shuffled.map(([flag]) => flag), object ?? "", ...rest];
        typed = all.join(" ").trim();
        if (name.startsWith("compose") && pick([true, false]))
            typed = typed.replace("docker compose", "docker-compose");
    }
    const [before, after, hidesStatus = false] = pick(AROUND);
    return { line: `${setup}${before}${typed}${after}`, hidesStatus };
}

/** undefined if it has a flag that the table lacks. */
function readFlags(words: string[], known: readonly Flag[]) {
    const flags: [Flag, string | undefined][] = [];
    while (words[0]?.startsWith("-")) {
        const word = words.shift()!;
        const flag = known.find(([short, long]) => word === `--${long}` || word === `-${short}`);
        if (!flag) return undefined;
        flags.push([flag, flag[2] ? words.shift() : undefined]);
    }
    return { flags, operands: words };
}
