/** Slips of the hand in a command line, and what was meant: a prompt that was copied along, a letter swapped. */
import { closest } from "../../../shared/text/closest";
import { msg, type Translatable } from "../../../shared/i18n/message";
import { subcommands } from "../shell/docker-flags";

export interface Meant {
    /** The line as it was probably meant. */
    command: string;
    /** What is wrong with the line as typed, one sentence. */
    why: Translatable;
}

/** Programs that lessons use. */
const programs = [
    ..."docker docker-compose ls cd cat curl cp mv rm mkdir touch echo nano vi grep python3 sudo clear exit pwd ps".split(
        " ",
    ),
    ..."git apt-get systemctl kill sh bash chmod find head tail less sleep for until while export".split(" "),
];

/** Swapped letters count as one slip, also in a word of three. */
const nearest = (typed: string, names: readonly string[]): string | undefined =>
    names.find(name => sorted(name) === sorted(typed)) ?? closest(typed, names);

const sorted = (word: string): string => [...word.toLowerCase()].sort().join("");

const firstWord = (line: string) => /^\S*/.exec(line.trimStart())![0];

/** undefined if the line is right, or if nobody can say what was meant. */
export function meant({ command, code }: { command: string; code: number }): Meant | undefined {
    const line = command.trim();
    return promptCopied(line) ?? wrongSigns(line) ?? (code === 0 ? undefined : wrongName(line, code));
}

function promptCopied(line: string): Meant | undefined {
    const [, prompt = "", rest = ""] = /^([\w.-]+@[\w.-]+\S*[#$]|[$#%>])\s+(\S.*)$/s.exec(line) ?? [];
    // "# a note" is a comment, and "> file" empties a file
    if (rest === "" || (/^[#%>]$/.test(prompt) && !programs.includes(firstWord(rest)))) return undefined;
    return {
        command: rest,
        why: msg("`{prompt}` at the beginning of a line is the prompt, so leave it out.", { prompt }),
    };
}

/** Text programs turn "-" into a dash and quotes into curly ones. */
function wrongSigns(line: string): Meant | undefined {
    const dash = /(?:^|\s)([–—−]+\w[\w-]*)/.exec(line)?.[1];
    const quote = /[“”„‘’]/.exec(line)?.[0];
    if (dash === undefined && quote === undefined) return undefined;
    return {
        command: line
            .replace(/(^|\s)[—–−]+(?=\w)/g, (found, before: string) => `${before}${found.trim() === "—" ? "--" : "-"}`)
            .replace(/[“”„]/g, '"')
            .replace(/[‘’]/g, "'"),
        why:
            dash === undefined
                ? msg("The shell does not recognize the curly quote {quote}, which is common in copied text.", {
                      quote: quote!,
                  })
                : msg(
                      "`{option}` begins with a long dash, as copied text often does; options begin with a plain hyphen.",
                      { option: dash },
                  ),
    };
}

/** 127: the shell found no such program. */
function wrongName(line: string, code: number): Meant | undefined {
    const name = firstWord(line);
    const instead = (right: string): Meant => ({
        command: line.replace(name, right),
        why: msg("There is no program `{program}`.", { program: name }),
    });
    if (code === 127 && !programs.includes(name)) {
        const glued = /^docker-?(.+)$/i.exec(name)?.[1];
        if (glued !== undefined && subcommands.includes(glued)) return instead(`docker ${glued}`);
        const near = nearest(name, programs);
        return near === undefined ? undefined : instead(near);
    }
    const [, subcommand] = /^docker\s+([a-z]+)\b/.exec(line) ?? [];
    if (subcommand === undefined || subcommands.includes(subcommand)) return undefined;
    const near = nearest(subcommand, subcommands);
    return near === undefined
        ? undefined
        : {
              command: line.replace(subcommand, near),
              why: msg("Docker has no command `{subcommand}`.", { subcommand }),
          };
}
