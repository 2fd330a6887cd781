/** Whether a script only reads. In doubt it does not: a check that changes something must not run by itself. */
import { parseCommand } from "../../course/checks/shell/command-line";
import { isReadable, simpleCommands } from "../../course/checks/shell/script";

const readers = new Set(
    (
        "[ : awk basename break cat cd cmp continue curl cut date diff dirname echo egrep exit export expr false " +
        "fgrep file getent grep head hostname id jq local ls printf ps pwd read readonly return sed set shift sleep sort " +
        "ss stat tail test tr true uniq unset wc which whoami"
    ).split(" "),
);

/** Words before a command that change nothing about what it does. */
const before = new Set("command xargs".split(" "));

const dockerReaders =
    /^docker (?:ps|images|inspect|logs|port|info|version|top|stats|diff|history|search|(?:image|container|network|volume|system|context|service|node|stack) (?:ls|inspect|logs|ps|df|history|top|port|diff|list)|compose (?:ps|logs|config|images|ls|top|port|version))$/;

/** Output to another stream, to nothing, or to a log of the script's own. */
const HARMLESS =
    /(?:\d*|&)>>?\s*(?:&\d|\/dev\/(?:null|stdout|stderr)|["']?(?:\$\{?LOG\w*\}?|[\w./-]+\.log)["']?)(?=[\s;|)]|$)/g;

export function onlyReads(script: string): boolean {
    const code = script
        .split("\n")
        .filter(line => !/^\s*#/.test(line))
        .join("\n")
        .replaceAll('"$(', "$(")
        .replaceAll(')"', ")");
    if (/<<|<\(|`|\beval\b|"[^"\n]*\$\(/.test(code) || writesFile(code)) return false;
    return isReadable(script) && simpleCommands(script).every(({ words }) => reads(words));
}

/** Output that goes anywhere else than to nothing or to another stream. */
function writesFile(code: string): boolean {
    return code
        .replace(HARMLESS, " ")
        .replace(/'[^'\n]*'|"[^"\n]*"/g, "Q")
        .includes(">");
}

function reads(words: readonly string[]): boolean {
    let rest = [...words];
    while (before.has(rest[0] ?? "") || /^[A-Za-z_]\w*\+?=/.test(rest[0] ?? "")) rest = rest.slice(1);
    const [program] = rest;
    if (program === undefined) return true;
    if (program === "docker" || program === "docker-compose") {
        const { verb } = parseCommand(rest);
        return dockerReaders.test(verb.join(" "));
    }
    if (program === "curl")
        return !rest.some(word =>
            /^-[A-Za-z]*[XdToFO]|^--(?:request|data|json|form|output|upload-file|remote-name)/.test(word),
        );
    if (program === "sed") return !rest.some(word => /^-\w*i|^--in-place/.test(word));
    return readers.has(program);
}
