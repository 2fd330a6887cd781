/** Runs tasks in their order, a few at a time. A task whose prerequisite is still running lets later ones go first. */

export interface Task {
    name: string;
    /** Names of tasks that must finish first. Those that are not in the queue are ignored. */
    after?: readonly string[] | undefined;
    run(): Promise<void>;
}

/** Rejects if a task does. No task starts after `signal` is aborted. */
export async function runQueue(tasks: readonly Task[], slots: number, signal: AbortSignal): Promise<void> {
    const waiting = new Set(tasks);
    const running = new Map<Task, Promise<unknown>>();
    const isReady = ({ after }: Task): boolean =>
        ![...waiting, ...running.keys()].some(({ name }) => after?.includes(name));

    for (;;) {
        const task = signal.aborted || running.size === slots ? undefined : [...waiting].find(isReady);
        if (task) {
            waiting.delete(task);
            running.set(
                task,
                task.run().then(() => running.delete(task)),
            );
        } else if (running.size > 0) await Promise.race(running.values());
        else return;
    }
}
