/**
 * A backtracking matcher with a step limit, for what JavaScript's regular expressions have and RE2's lack: look-around
 * and back-references. The built-in engine cannot be interrupted, so a lesson could hang the page with it.
 */
import { parseExpression, type Node, type Repeat } from "./syntax";

type Task =
    | Node
    | { kind: "close"; index: number; from: number }
    | { kind: "iterated"; repeat: Repeat; count: number; from: number };

/** What is still to be matched. A linked list, so that threads share their tails. */
type Rest = { task: Task; next: Rest } | undefined;

type Captures = readonly (string | undefined)[];

interface Thread {
    at: number;
    rest: Rest;
    captures: Captures;
}

export class Matcher {
    readonly #root: Node;
    readonly #names: ReadonlyMap<string, number>;
    #steps: number;

    /** `steps`: the limit for all calls of `test` together. Throws a SyntaxError if JavaScript refuses `source`. */
    constructor(source: string, steps: number) {
        ({ root: this.#root, names: this.#names } = parseExpression(source));
        this.#steps = steps;
    }

    /** Whether it matches somewhere in `text`; undefined if the steps ran out first. */
    test(text: string): boolean | undefined {
        for (let at = 0; at <= text.length; at++) {
            const found = this.#match(this.#root, text, at, [], false);
            if (this.#steps < 0) return undefined;
            if (found) return true;
        }
        return false;
    }

    /** The captures of the first match at `start`. `backward`: from right to left, as in a look-behind. */
    #match(node: Node, text: string, start: number, captures: Captures, backward: boolean): Captures | undefined {
        const threads: Thread[] = [{ at: start, rest: { task: node, next: undefined }, captures }];
        for (let thread = threads.pop(); thread && --this.#steps >= 0; thread = threads.pop()) {
            if (!thread.rest) return thread.captures;
            const following = this.#step(thread.rest.task, { ...thread, rest: thread.rest.next }, text, backward);
            for (const one of following.reverse()) threads.push(one);
        }
        return undefined;
    }

    /** The threads that follow from `task`, the preferred one first; none if it fails. */
    #step(task: Task, thread: Thread, text: string, backward: boolean): Thread[] {
        const { at, rest, captures } = thread;
        const moved = (width: number): Thread[] => [{ at: backward ? at - width : at + width, rest, captures }];
        switch (task.kind) {
            case "atom": {
                const from = backward ? at - task.width : at;
                task.sticky.lastIndex = from;
                return from >= 0 && task.sticky.test(text) ? moved(task.width) : [];
            }
            case "choice":
                return task.options.map(option => {
                    this.#steps -= 1 + option.length;
                    const before = (next: Rest, one: Node): Rest => ({ task: one, next });
                    return {
                        at,
                        captures,
                        rest: backward ? option.reduce(before, rest) : option.reduceRight(before, rest),
                    };
                });
            case "group": {
                const close: Rest = { task: { kind: "close", index: task.index, from: at }, next: rest };
                return [{ at, captures, rest: { task: task.body, next: close } }];
            }
            case "close": {
                this.#steps -= Math.max(captures.length, task.index);
                const changed = [...captures];
                changed[task.index] = text.substring(task.from, at);
                return [{ at, rest, captures: changed }];
            }
            case "look": {
                const found = this.#match(task.body, text, at, captures, task.behind);
                return (found === undefined) === task.negated ? [{ at, rest, captures: found ?? captures }] : [];
            }
            case "reference": {
                const index = typeof task.group === "string" ? this.#names.get(task.group)! : task.group;
                const wanted = captures[index] ?? "";
                this.#steps -= wanted.length;
                const isThere = backward ? text.endsWith(wanted, at) : text.startsWith(wanted, at);
                return isThere ? moved(wanted.length) : [];
            }
            case "repeat":
                return this.#iterate(task, 0, thread);
            case "iterated":
                // an optional iteration that matched nothing would repeat forever
                if (task.from === at && task.count > task.repeat.least) return [];
                return this.#iterate(task.repeat, task.count, thread);
        }
    }

    #iterate(repeat: Repeat, count: number, thread: Thread): Thread[] {
        if (count >= repeat.most) return [thread];
        const { at, rest } = thread;
        let { captures } = thread;
        const [from, below] = repeat.groups;
        if (from < below) {
            this.#steps -= captures.length;
            captures = captures.map((one, index) => (index >= from && index < below ? undefined : one));
        }
        const iterated: Rest = { task: { kind: "iterated", repeat, count: count + 1, from: at }, next: rest };
        const again: Thread = { at, captures, rest: { task: repeat.body, next: iterated } };
        if (count < repeat.least) return [again];
        return repeat.lazy ? [thread, again] : [again, thread];
    }
}
