/** The checks run in the same machine as the submission. A container that reaches the machine's own files could fake their results. */
import { msg, type Message } from "../../shared/i18n/message";
import type { Agent } from "../../machine/agent/agent";
import { followHostAccess, type HostAccess } from "../../machine/docker/host-access";
import { hasComposeProvider } from "../checks/inspect/compose-provider";
import { textOf } from "../format/file-tree";
import type { ProjectFiles } from "./submitted-files";

/** Where the machine has its programs, their settings, and the engine's socket and data. */
const SYSTEM = /^\/($|(s?bin|lib\w*|usr|etc|root|run|var|proc|sys|dev|opt)(\/|$))/;
const HARMLESS = /^\/(etc\/(localtime|timezone)$|var\/tmp\/)/;

async function isUnsafe(files: Pick<Agent["files"], "stat">, path: string): Promise<boolean> {
    const names = path.split("/").filter(name => name !== "" && name !== ".");
    if (!path.startsWith("/") || names.includes("..")) return true;
    const plain = `/${names.join("/")}`;
    if (SYSTEM.test(plain) && !HARMLESS.test(plain)) return true;
    if (plain.startsWith("/etc/")) return false;
    // another container may have put a link there
    for (const depth of names.keys())
        if ((await files.stat(`/${names.slice(0, depth + 1).join("/")}`))?.kind === "link") return true;
    return false;
}

async function escapeOf({ files }: Agent, access: HostAccess, suite: string | undefined): Promise<Message | undefined> {
    const { container, binds, processesOf } = access;
    const options = suite !== undefined && processesOf === suite ? ["--pid container"] : access.options;
    if (options.length > 0)
        return msg("The container {container} ran with {option}, which lets it change the machine that tests it.", {
            container,
            option: options[0]!,
        });
    for (const path of binds)
        if (await isUnsafe(files, path))
            return msg("The container {container} mounted {path}, which lets it change the machine that tests it.", {
                container,
                path,
            });
    return undefined;
}

export function escapeIn(files: ProjectFiles): Message | undefined {
    const [path] = [...files].find(([, content]) => hasComposeProvider(textOf(content))) ?? [];
    return path === undefined
        ? undefined
        : msg("{path} has a Compose `provider`, which lets it change the machine that tests it.", { path });
}

/**
 * Resolves once it is watching. Calls `onEscape` with a sentence, also if it cannot watch until `signal` aborts. `suite`:
 * the id of the test suite's container.
 */
export async function guardMachine(
    agent: Agent,
    signal: AbortSignal,
    onEscape: (why: Message) => void,
    suite?: string,
): Promise<void> {
    const containers = await followHostAccess(agent, signal);
    const watch = async (): Promise<void> => {
        for await (const access of containers) {
            const escape = await escapeOf(agent, access, suite);
            if (escape) return onEscape(escape);
        }
        throw new Error("the events have ended");
    };
    watch().catch(() => signal.aborted || onEscape(msg("The Docker engine stopped responding during the tests.")));
}
