/** git in the workspace. What a student would type is typed in their terminal; queries stay out of it. */
import type { Listing } from "../../../../../course/workspace/workspace";
import type { ExecResult } from "../../../../../machine/agent/agent";
import { DrydockError } from "../../../../../shared/errors";
import { msg } from "../../../../../shared/i18n/message";
import type { Asked } from "../../../common/question.svelte";

/** All of it happens in the workspace's folder. */
export interface GitHost {
    /** Resolves to the exit status. */
    type(command: string): Promise<number>;
    exec(argv: string[]): Promise<ExecResult>;
    list(): Promise<Pick<Listing, "entries">>;
    ask(question: Asked): Promise<boolean>;
}

export const UPSTREAM = "origin/main";

/** A terminal acts on control characters even between quotes. */
export const quoted = (text: string): string => `'${text.replace(/\p{Cc}/gu, " ").replaceAll("'", `'\\''`)}'`;

export const commandFailed = (command: string): DrydockError =>
    new DrydockError(
        "git.failed",
        msg("This command failed: {command}", { command }),
        msg("The terminal says why. Fix that and try again, or show it to your instructor."),
    );

export class WorkspaceGit {
    constructor(readonly host: GitHost) {}

    /** In the terminal. Rejects with "git.failed". */
    async run(command: string): Promise<void> {
        if ((await this.host.type(command)) !== 0) throw commandFailed(command);
    }

    /** Whether a query exits with status 0. */
    async holds(...args: string[]): Promise<boolean> {
        return (await this.host.exec(["git", ...args])).code === 0;
    }

    /** "" where git finds nothing, which it reports with status 1. Rejects with "git.unreadable". */
    async read(...args: string[]): Promise<string> {
        const { code, stdout, stderr } = await this.host.exec(["git", ...args]);
        if (code <= 1) return stdout.replace(/\n$/, "");
        throw new DrydockError(
            "git.unreadable",
            msg("git cannot read the workspace: {reason}", { reason: stderr.trim().slice(-300) }),
            msg("Try again, or show this to your instructor."),
        );
    }

    async paths(command: string, ...args: string[]): Promise<string[]> {
        return [...new Set((await this.read(command, "-z", ...args)).split("\0").filter(Boolean))];
    }

    /** "" if there is no such commit. */
    commitOf(name: string): Promise<string> {
        return this.read("rev-parse", "--quiet", "--verify", name);
    }

    isAncestor(earlier: string, later: string): Promise<boolean> {
        return this.holds("merge-base", "--is-ancestor", earlier, later);
    }
}
