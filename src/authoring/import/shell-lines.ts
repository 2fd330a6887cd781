/** Shell text as a person types it: which lines belong together, and what can be typed by a machine. */
import { parseCommand, splitLine } from "../../course/checks/shell/command-line";
import { isReadable } from "../../course/checks/shell/script";

/** Commands of one line or more, without comments, empty lines and a leading "$ ". */
export function commandUnits(code: string): string[] {
    const units: string[] = [];
    let unit: string[] = [];
    for (const raw of code.split("\n")) {
        const text = unit.length === 0 ? raw.replace(/^\s*\$\s+/, "") : raw;
        if (unit.length === 0 && (text.trim() === "" || text.trim().startsWith("#"))) continue;
        unit.push(text);
        if (isOpen(unit)) continue;
        units.push(unit.join("\n").trim());
        unit = [];
    }
    if (unit.length > 0) units.push(unit.join("\n").trim());
    return units;
}

/** The lines do not end a command: a heredoc, a quote or a loop is open, or the last line ends in a backslash. */
function isOpen(lines: readonly string[]): boolean {
    let heredocs: { word: string; indented: boolean }[] = [];
    let quote = "";
    let depth = 0;
    let parentheses = 0;
    let continued = false;
    for (const line of lines) {
        const [heredoc] = heredocs;
        if (heredoc) {
            if ((heredoc.indented ? line.replace(/^\t+/, "") : line) === heredoc.word) heredocs = heredocs.slice(1);
            continue;
        }
        continued = false;
        let plain = "";
        for (let at = 0; at < line.length; at++) {
            const sign = line[at]!;
            if (quote !== "") {
                if (sign === quote) quote = "";
                else if (sign === "\\" && quote === '"') at++;
            } else if (sign === "\\") {
                if (at === line.length - 1) continued = true;
                at++;
            } else if (sign === "'" || sign === '"') {
                quote = sign;
                plain += "Q";
            } else if (sign === "#" && /^$|\s$/.test(line.slice(0, at))) break;
            else plain += sign;
        }
        for (const [, dash, word] of line.matchAll(/(?<!<)<<(-?)\s*["'\\]?([A-Za-z_]\w*)["']?/g))
            heredocs.push({ word: word!, indented: dash === "-" });
        for (const [word] of plain.matchAll(/(?<=^|[\s;&|(])(?:do|then|case|done|fi|esac|\{|\})(?=$|[\s;&|)])/g))
            depth += ["do", "then", "case", "{"].includes(word) ? 1 : -1;
        // one that nothing has opened belongs to a pattern of `case`
        for (const sign of plain)
            if (sign === "(") parentheses++;
            else if (sign === ")") parentheses = Math.max(0, parentheses - 1);
        if (/(?:\|\|?|&&)\s*$/.test(plain)) continued = true;
    }
    return heredocs.length > 0 || quote !== "" || depth > 0 || parentheses > 0 || continued;
}

/** One line that does what the command's lines do, without a tab, which a prompt would take for completion. */
export function asOneLine(unit: string): string {
    const joined = unit.replace(/\s*\\\n\s*/g, " ");
    if (!/[\n\t]/.test(joined)) return joined;
    const quoted = unit.replaceAll("\\", "\\\\").replaceAll("'", "\\'").replaceAll("\n", "\\n").replaceAll("\t", "\\t");
    return `eval $'${quoted}'`;
}

const shells = /^(?:\/(?:usr\/)?bin\/)?(?:ba|a|da|z)?sh$|^(?:python3?|node|irb|redis-cli|psql|mysql|mariadb|mongosh?)$/;
const screens = /^(?:vi|vim|nano|emacs|less|more|man|top|htop|watch|ssh|exit|logout|reboot|su)$/;

const servers = /^(?:npm (?:start|run dev)|flask run|python3? (?:-m http\.server|manage\.py runserver))\b/;
const serverImages = /^(?:nginx|httpd|redis|postgres|mysql|mariadb|registry)(?::|$)/;

/** Why a machine cannot type it and go on: it waits for keys, does not end by itself, or is for the student to complete. */
export function waits(command: string): string | undefined {
    const unquoted = command.split("\n", 1)[0]!.replace(/'[^']*'|"[^"]*"|\s#.*/g, "Q");
    if (/(?<!<)<[A-Za-z](?:[\w :./-]*\w)?>/.test(unquoted)) return "has a placeholder";
    if (isOpen(command.split("\n")) && (!isReadable(command) || !command.includes("\n")))
        return "is not a complete command";
    if (shells.test(command) || /^sudo -[is]$/.test(command)) return "waits for keys";
    const inFront = !/(?<!&)&\s*$/.test(command);
    if (inFront && /(?:^|; *)while (?:true|:)\s*(?:;|$)/.test(unquoted) && !/\bbreak\b/.test(command))
        return "does not end by itself";
    for (const words of splitLine(command)) {
        const { verb, flags, words: rest } = parseCommand(words);
        const does = verb.join(" ");
        const [program = ""] = verb;
        const follows = flags.some(flag => flag === "-f" || flag === "--follow");
        if (screens.test(program)) return "waits for keys";
        if (inFront && servers.test(words.join(" "))) return "does not end by itself";
        if (
            inFront &&
            does === "docker run" &&
            !flags.includes("-d") &&
            rest.length === 1 &&
            serverImages.test(rest[0]!)
        )
            return "does not end by itself";
        if (program === "tail" && (follows || flags.includes("-F"))) return "does not end by itself";
        if (program === "ping" && !words.includes("-c")) return "does not end by itself";
        if (/^docker (?:compose )?logs$/.test(does) && follows) return "does not end by itself";
        if (/^docker (?:stats|events|attach)$/.test(does) && !words.includes("--no-stream"))
            return "does not end by itself";
        if (words.includes("up") && does.startsWith("docker compose"))
            if (!words.some(word => /^-\w*d\w*$|^--(?:detach|wait)$/.test(word))) return "does not end by itself";
        if (/^docker (?:run|exec)$/.test(does) && flags.includes("-i") && flags.includes("-t")) {
            const program = rest.slice(1).find(word => !word.startsWith("-"));
            const detached = flags.includes("-d");
            const once =
                rest.includes("-c") || (program !== undefined && rest.length > 2 && !shells.test(rest.at(-1)!));
            if (!detached && !once && (program === undefined || shells.test(program))) return "waits for keys";
        }
    }
    return undefined;
}
