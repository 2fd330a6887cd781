/** Runs git's commands in one of the student's terminals. */
import { WORKSPACE } from "../../../../course/workspace/workspace";
import { abortable } from "../../../../shared/async/abort";
import { deferred } from "../../../../shared/async/deferred";
import { DrydockError } from "../../../../shared/errors";
import { msg } from "../../../../shared/i18n/message";
import type { Workbench } from "../../workbench.svelte";
import { commandFailed, type GitHost } from "./git/workspace-git";

const interrupted = (): DrydockError =>
    new DrydockError(
        "git.interrupted",
        msg("The terminal or the project was closed before the last command."),
        msg("Try again."),
    );

/** Saves the editor's text first. Rejects with "editor.unsaved", "git.interrupted", the signal's reason, and as `work` does. */
export async function inTerminal<T>(
    workbench: Workbench,
    stopped: AbortSignal,
    work: (host: GitHost) => Promise<T>,
): Promise<T> {
    const { lesson, terminals, commands, question } = workbench;
    const tab = terminals.showFree();
    const left = new AbortController();
    const signal = AbortSignal.any([stopped, left.signal]);
    let wasOpen = false;
    const stopWatching = $effect.root(() => {
        $effect(() => {
            const isClosed = !terminals.tabs.includes(tab) || (wasOpen && tab.phase !== "open");
            wasOpen ||= tab.phase === "open";
            // another lesson's files take the place of these
            if (isClosed || workbench.lesson !== lesson) left.abort(interrupted());
        });
    });
    const unlessStopped = async <Result>(start: () => Promise<Result>): Promise<Result> => {
        signal.throwIfAborted();
        return abortable(start(), signal);
    };
    /** The student may type commands of their own in between. */
    function exitOf(command: string): Promise<number> {
        const exit = deferred<number>();
        const stop = commands.listen(ended => {
            if (ended.terminal === tab.number && ended.command.trim() === command) exit.resolve(ended.code);
        });
        return abortable(exit.promise, signal).finally(stop);
    }
    const host: GitHost = {
        type: command =>
            unlessStopped(
                async () => (await Promise.all([exitOf(command), workbench.run(command, { terminal: tab.number })]))[0],
            ),
        exec: argv => unlessStopped(() => workbench.exec(argv, { cwd: WORKSPACE, signal })),
        list: () => unlessStopped(() => workbench.listFiles()),
        ask: asked => unlessStopped(() => question.ask(asked)),
    };
    try {
        const enter = `cd ${WORKSPACE}`;
        if ((await host.type(enter)) !== 0) throw commandFailed(enter);
        await workbench.saveOrStay();
        return await work(host);
    } finally {
        stopWatching();
        if (signal.aborted) tab.forgetQueue();
    }
}
