/** `-v data:/data` mounts a volume. Who has a folder called data meant `-v ./data:/data`. */
import { msg, type Translatable } from "../../../shared/i18n/message";
import type { Mount } from "../../../machine/docker/docker";
import type { CheckContext } from "../check";

export interface MistakenMount {
    /** What is wrong, one sentence. */
    words: Translatable;
    /** What the student wrote after `-v`, and what was meant. */
    typed: string;
    option: string;
}

/** `wanted`: what should be mounted, by the folder in the container. Elsewhere a folder of the workspace with the volume's name tells. */
export async function volumeForFolder(
    mounts: readonly Mount[],
    { workspace }: CheckContext,
    wanted: Record<string, string> = {},
): Promise<MistakenMount | undefined> {
    for (const { name, destination } of mounts) {
        if (name === undefined) continue;
        const source = wanted[destination];
        const folderMeant =
            source === undefined ? (await workspace.stat(name))?.kind === "folder" : source.startsWith("/");
        if (!folderMeant) continue;
        const folder = asTyped(source ?? `/workspace/${name}`);
        return {
            words: msg("`{name}` is a volume here, not your folder: after `-v`, a folder begins with `./` or `/`.", {
                name,
            }),
            typed: `${name}:${destination}`,
            option: `${folder}:${destination}`,
        };
    }
    return undefined;
}

/** "/workspace/data" -> "./data", as the lessons write it: terminals begin in the workspace. */
export const asTyped = (source: string): string => source.replace(/^\/workspace(?=\/|$)/, ".");
