/** A Compose project as `docker compose config` resolves it. */
import type { ExecOptions } from "../../../machine/agent/agent";
import type { CheckContext } from "../check";
import { lastLines } from "../outcome";

export type ComposeConfig =
    /** Every `$` in it is doubled, so that Compose can read it again. */
    | { model: Record<string, unknown> }
    /** Compose's message. */
    | { rejected: string };

/** With the services of all profiles. */
export async function composeConfig(context: CheckContext, options: ExecOptions): Promise<ComposeConfig> {
    const argv = ["docker", "compose", "--profile", "*", "config", "--format", "json"];
    const { code, stdout, stderr } = await context.exec(argv, { ...options, signal: context.signal });
    if (code === 0) return { model: JSON.parse(stdout) as Record<string, unknown> };
    const errors = stderr.split("\n").filter(line => !/^time=\S+ level=warning /.test(line));
    return { rejected: lastLines(errors.join("\n")) };
}
