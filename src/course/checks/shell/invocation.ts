/** A command in the one spelling in which it is compared: `python3` is `python`, `wget -qO-` is `curl`, `.25` is `0.25`. */
import { programName } from "../inspect/programs";
import { parseCommand, runsProgram, splitOnce } from "./command-line";
import { unwrap } from "./wrappers";

export interface Argument {
    /** "-a", "--all"; undefined for an operand. */
    flag?: string;
    value?: string | undefined;
}

export interface Invocation {
    /** "docker compose up", "python", "./order.sh". */
    program: string;
    /** In their order. For programs other than Docker, an operand after a flag may be that flag's value. */
    arguments: Argument[];
    /** What it runs in a container. */
    inner?: Invocation;
}

export const SHELL = /^(?:\/(?:usr\/)?bin\/)?(?:ba|a|da)?sh$/;

export function invocationOf(typed: readonly string[]): Invocation {
    const { verb, flags, words } = parseCommand(typed);
    if (verb[0] !== "docker") return otherProgram(unwrap(typed).words);
    const inside = runsProgram(verb.slice(1).join(" ")) ? words.splice(1) : [];
    return {
        program: verb.join(" "),
        arguments: [...flags.flatMap(dockerFlag), ...words.map(value => ({ value }))],
        // one level is enough, and bounds the recursion
        ...(inside.length > 0 && { inner: otherProgram(unwrap(inside).words) }),
    };
}

const BYTES = "bkmg";

function dockerFlag(typed: string): Argument[] {
    const [flag, value] = splitOnce(typed);
    // Compose reads these without being told
    if (flag === "--file" && /^(\.\/|\/workspace\/)?(docker-)?compose\.ya?ml$/.test(value ?? "")) return [];
    if (flag === "-p") return [{ flag, value: value?.replace(/^0\.0\.0\.0:|\/tcp$/g, "") }];
    if (flag === "--cpus" && /^[\d.]+$/.test(value ?? "")) return [{ flag, value: String(Number(value)) }];
    const [, amount, unit = "b"] = /^([\d.]+)([bkmg])?i?b?$/i.exec(value ?? "") ?? [];
    if (amount === undefined || !["-m", "--memory-swap", "--shm-size"].includes(flag)) return [{ flag, value }];
    const mebibytes = Number(amount) * 1024 ** (BYTES.indexOf(unit.toLowerCase()) - BYTES.indexOf("m"));
    return [{ flag, value: `${mebibytes}m` }];
}

function otherProgram([typed = "", ...rest]: readonly string[]): Invocation {
    const name = programName(typed.replace(/(?<=python3|pip3)\.\d+$/, ""));
    const [first = "", ...others] = rest;
    if (name === "python" && first === "-m" && others[0] === "pip") return otherProgram(others.slice(0, 100));
    if (SHELL.test(name) && first !== "" && !first.startsWith("-"))
        return { program: `./${plainPath(first)}`, arguments: others.flatMap(argumentsOf) };
    if (name === "curl" || name === "wget") return request(name, rest);
    const program = SHELL.test(name) ? "sh" : name.includes("/") ? `./${plainPath(name)}` : name;
    const given = rest.flatMap(argumentsOf);
    if (name !== "redis-cli") return { program, arguments: given };
    const verb = given.find(({ flag, value = "" }) => flag === undefined && /^[A-Z]+$/.test(value));
    return { program, arguments: given.map(one => (one === verb ? { value: one.value!.toLowerCase() } : one)) };
}

function argumentsOf(word: string): Argument[] {
    if (/^--./.test(word)) {
        const [flag, value] = splitOnce(word);
        return [{ flag, value }];
    }
    const [, letters, value] = /^-([A-Za-z]+)(?:=?(.+))?$/s.exec(word) ?? [];
    if (letters === undefined) return [{ value: word }];
    return [...letters].map((letter, at) => ({
        flag: `-${letter}`,
        value: at === letters.length - 1 ? value : undefined,
    }));
}

/** "./app/" and "/workspace/app" -> "app" */
export const plainPath = (word: string): string =>
    word
        .replace(/^\/workspace(\/|$)/, "./")
        .replace(/^(\.\/)+(?=.)/, "")
        .replace(/(?<=[^:/])\/$/, "");

/** Options that change neither the request nor what is shown of the response; with "=", they take a value. */
const incidental = {
    curl: "-s -S -f -L -o= -m= --silent --show-error --fail --location --output= --max-time= --connect-timeout=".split(
        " ",
    ),
    wget: "-q -O= -T= -t= --quiet --output-document= --timeout= --tries=".split(" "),
};

/** A plain request is the same with either program. */
function request(name: keyof typeof incidental, words: readonly string[]): Invocation {
    const given = words.flatMap(argumentsOf);
    const kept: Argument[] = [];
    for (let at = 0; at < given.length; at++) {
        const { flag, value } = given[at]!;
        if (flag === undefined) kept.push({ value: plainAddress(value!) });
        else if (incidental[name].includes(`${flag}=`)) at += value === undefined ? 1 : 0;
        else if (!incidental[name].includes(flag)) kept.push({ flag, value });
    }
    return { program: "curl", arguments: kept };
}

const plainAddress = (word: string): string =>
    word
        .replace(/^http:\/\//, "")
        .replace(/^(127\.0\.0\.1|0\.0\.0\.0)\b/, "localhost")
        .replace(/^([^/:]+):80(?=\/|$)/, "$1");
