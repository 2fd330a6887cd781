/** What to tell a student to write: their own command as a list. */
import { splitLine } from "../../shell/command-line";

const listOf = (words: readonly string[]): string => `[${words.map(word => JSON.stringify(word)).join(", ")}]`;

/** Variables, operators, wildcards and assignments mean nothing without a shell. */
function needsShell(line: string): boolean {
    const unquoted = line.replace(/'[^']*'|"[^"$`]*"/g, "");
    return /[$`&|;<>()*?~]|^\w+=/.test(unquoted);
}

/** `nginx -g 'daemon off;'` -> `["nginx", "-g", "daemon off;"]` */
export const execForm = (line: string): string =>
    listOf(needsShell(line) ? ["sh", "-c", line] : splitLine(line).flat());

/** `['node' app.js` -> `["node", "app.js"]` */
export function repairedList(list: string): string {
    const words = [...list.matchAll(/["“]([^"”]*)["”]|['‘]([^'’]*)['’]|([^\s,[\]"']+)/g)];
    return listOf(words.map(([, double, single, bare]) => double ?? single ?? bare!));
}
