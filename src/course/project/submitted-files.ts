/** Puts a submission into a guest's workspace, as it would be after a checkout on Linux. */
import type { Agent } from "../../machine/agent/agent";
import { decodeText } from "../../shared/bytes/bytes";
import { asText, type FileContent } from "../format/file-tree";
import { folderAmong, GENERATED } from "../workspace/transfer/incoming";
import { WORKSPACE } from "../workspace/workspace";

/** By path in the workspace. */
export type ProjectFiles = ReadonlyMap<string, FileContent>;

/** Apart from scripts, the files in which a carriage return breaks a command or a value. */
const NEEDS_LF = /(^|\/)([^/]*\.(sh|bash|env|dockerfile)|\.env[^/]*|(Docker|Container)file[^/]*|Makefile)$/i;

const startOf = (content: FileContent): string =>
    typeof content === "string" ? content.replace(/^\ufeff/, "").slice(0, 4) : decodeText(content.subarray(0, 7));

/** Whether a path is the student's own work, rather than a tool's. */
export const isSubmitted = (path: string): boolean => !folderAmong([...GENERATED, ".git"], { path, kind: "file" });

/** Zips and Windows lose the modes, so they follow from the content for every submission alike. */
export function forLinux(path: string, content: FileContent): { content: FileContent; mode: number } {
    const start = startOf(content);
    const isScript = start.startsWith("#!") || path.endsWith(".sh");
    const mode = isScript || start.startsWith("\x7fELF") ? 0o755 : 0o644;
    const text =
        !isScript && !NEEDS_LF.test(path) ? undefined : typeof content === "string" ? content : asText(content);
    return { content: text?.replace(/^\ufeff/, "").replaceAll("\r\n", "\n") ?? content, mode };
}

/** Replaces all that the workspace holds. */
export async function layIn(agent: Agent, files: ProjectFiles, signal: AbortSignal): Promise<void> {
    for (const { path } of await agent.files.list(WORKSPACE, { signal }))
        await agent.files.remove(`${WORKSPACE}/${path}`);
    for (const [path, submitted] of files) {
        if (!isSubmitted(path)) continue;
        const { content, mode } = forLinux(path, submitted);
        await agent.files.write(`${WORKSPACE}/${path}`, content, { mode, signal });
    }
}
