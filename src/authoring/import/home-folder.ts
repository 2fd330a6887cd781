/**
 * Killercoda's terminals begin in /root; here they begin in /workspace, whose files the editor shows. So /root, where it means
 * the student's folder, becomes /workspace. Inside a container it stays.
 */
import { english } from "../../shared/i18n/translate";
import type { ImportReport } from "./report";

const HOME =
    /(?<![\w.:/~$-]|(?:target|dst|destination|workdir)=|-w )(?:\/root(?=\/(?!\.)|\.?(?:[\s"'`;)&|,:\]]|$))|(?:~|\$HOME|\$\{HOME\})(?=\/(?!\.)))/g;

/** Instructions of a Dockerfile, and programs in a container, have a /root of their own. */
const instruction = /^\s*(?:WORKDIR|COPY|ADD|ENTRYPOINT|CMD|RUN|ENV|VOLUME)\s/;
const inContainer = /(\bdocker(?:-compose| compose)?\s+exec\b[^`;&|]*)/;

export function inWorkspace(text: string, file: string, report: ImportReport): string {
    const places: number[] = [];
    const changed = text.split("\n").map((line, index) => {
        if (instruction.test(line)) return line;
        const moved = line
            .split(inContainer)
            .map((part, at) => (at % 2 === 1 ? part : moveHome(part)))
            .join("");
        if (moved !== line) places.push(index + 1);
        return moved;
    });
    if (places.length > 0)
        report.add(
            "import.changed",
            { file, line: places[0]! },
            `/root became /workspace, the student's folder here, on ${english("{count, plural, one {line} other {lines}}", { count: places.length })} ${places.join(", ")}.`,
            "Look whether one of them means a folder inside a container, and write /root again there.",
        );
    return changed.join("\n");
}

const moveHome = (text: string) => text.replace(HOME, "/workspace").replace(/\bcd ~(?=\s|$|[;&|])/g, "cd /workspace");
