/** What a terminal says about the command that has just ended in it. */
import { meant } from "../../../course/checks/explain/mistyped";
import { WORKSPACE } from "../../../course/workspace/workspace";
import { msg, sentences, type Translatable } from "../../../shared/i18n/message";

export interface Remark {
    /** "folder": the student has left the folder that the editor shows. */
    kind: "slip" | "folder";
    /** May have code in backticks. */
    text: Translatable;
    /** What a click runs, and what the button says. */
    command: string;
    action: Translatable;
}

/** `leaving`: whether to say that the editor does not follow the student to another folder. */
export function remarkOn(ended: { command: string; code: number }, leaving: boolean): Remark | undefined {
    const slip = meant(ended);
    if (slip)
        return {
            kind: "slip",
            text: sentences(slip.why, msg("Did you mean `{command}`?", { command: slip.command })),
            command: slip.command,
            action: msg("Run that"),
        };
    const folder = leaving && ended.code === 0 ? leftFor(ended.command) : undefined;
    return folder === undefined
        ? undefined
        : {
              kind: "folder",
              text: msg(
                  "The editor shows the files in `{workspace}`. What you create in `{folder}` does not appear there.",
                  { workspace: WORKSPACE, folder },
              ),
              command: `cd ${WORKSPACE}`,
              action: msg("Go back there"),
          };
}

/** The folder outside the workspace that the line has led to, if its text alone says so. */
export function leftFor(line: string): string | undefined {
    const last = [...line.matchAll(/(?:^|[;&|]\s*)cd(?:\s+([^\s;&|]+))?\s*(?=$|[;&|])/g)].at(-1);
    if (!last) return undefined;
    const folder = (last[1] ?? "~").replace(/["']/g, "").replace(/^\$(?:HOME|\{HOME\})(?=\/|$)/, "~");
    const inside = folder === WORKSPACE || folder.startsWith(`${WORKSPACE}/`);
    return /^[~/]/.test(folder) && !inside ? folder : undefined;
}
