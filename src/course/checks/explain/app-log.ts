/** Advice for a beginner on the last lines of an app's log. "" when we do not know them. */
import { msg, type Translatable } from "../../../shared/i18n/message";

export function adviceFromLog(log: string): Translatable {
    for (const [pattern, advice] of known) {
        const found = pattern.exec(log);
        if (found) return advice(found);
    }
    return "";
}

const known: [pattern: RegExp, advice: (found: RegExpExecArray) => Translatable][] = [
    [
        /(?:ModuleNotFoundError|ImportError): No module named '?([\w.]+)'?/,
        ([, name]) =>
            msg(
                "Python cannot find the module {module}. Is it in requirements.txt, and does the Dockerfile copy that file and run `pip install`?",
                { module: name! },
            ),
    ],
    [
        /can't open file '([^']+)'/,
        ([, path]) =>
            msg(
                "Python cannot find {path} in the container. Compare WORKDIR and COPY with the file name in ENTRYPOINT and CMD.",
                { path: path! },
            ),
    ],
    [
        /File "([^"]+)", line (\d+)[\s\S]*?\b((?:Syntax|Indentation|Tab)Error): (.*)/,
        ([, path, line, kind, words]) =>
            msg(
                "Python cannot parse line {line} of {path} ({kind}: {error}). Fix it, build the image again and run it again.",
                { line: line!, path: path!, kind: kind!, error: words! },
            ),
    ],
    [
        /NameError: name '([^']+)' is not defined/,
        ([, name]) =>
            msg(
                "The app uses the name {name} but never defines or imports it. Correct it, build the image again, and run a new container.",
                { name: name! },
            ),
    ],
    [
        /(?:ImportError): cannot import name '([^']+)' from '([^']+)'/,
        ([, name, module]) =>
            msg("The module {module} has no {name}. Check the spelling, including upper and lower case.", {
                module: module!,
                name: name!,
            }),
    ],
    [/Address already in use/, () => msg("The port is already in use inside the container. Is the app started twice?")],
    [
        /Permission denied/,
        () =>
            msg(
                "The program does not have permission to read or run a file. Look at the file's permissions and at USER.",
            ),
    ],
    [
        /exec .*: exec format error/,
        () =>
            msg(
                "The program was built for a different CPU than this VM's (amd64), or it is a script without a #! in its first line.",
            ),
    ],
    [
        /(?:^|\n)(?:[\w/]+: )?(?:sh|bash): (?:\d+: |line \d+: )?(\S+): (?:command )?not found/,
        ([, name]) => msg("The shell in the container cannot find the program {program}.", { program: name! }),
    ],
];
