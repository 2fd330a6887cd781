import type { Agent, CallRecord } from "../../machine/agent/agent";
import { asDrydockError } from "../../shared/errors";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import { WhileWatched } from "../../shared/state/while-watched";
import { msg } from "../../shared/i18n/message";
import { engineSocket } from "../../machine/docker/transport";
import { isStudents, toEngineCall } from "./call-record";
import type { Calls, CallsState } from "./calls";

/** `docker compose up` of ten services makes some 200. */
const KEPT = 400;

const nothing: CallsState = { recording: false, problem: undefined, calls: [], missed: 0 };

export interface CallsGuest {
    agent: Pick<Agent, "recordCalls">;
}

/** One for all machines of a session. The machine records calls only while somebody subscribes. */
export class CallsWatch extends WhileWatched<CallsGuest, CallsState> implements Calls {
    #last = 0;

    constructor() {
        super(nothing);
    }

    /** Forgets the calls that have ended. */
    clear(): void {
        this.tell({ calls: this.state.calls.filter(({ state }) => state === "open"), missed: 0 });
    }

    /** Calls can still be looked at when their machine has gone. */
    protected override left(state: CallsState): CallsState {
        return state;
    }

    protected follow({ agent }: CallsGuest): Stop {
        const lifetime = new Lifetime();
        const first = this.#last;
        let over = false;
        lifetime.add(() => {
            over = true;
            const calls = this.state.calls.map(call =>
                call.state === "open" ? { ...call, state: "left" as const } : call,
            );
            this.tell({ recording: false, calls });
        });
        const fail = (thrown: unknown) => {
            if (over) return;
            const problem = asDrydockError(
                thrown,
                "lab.not-recorded",
                msg("The machine does not report the engine's calls."),
                msg("Open the view again."),
            );
            this.tell({ recording: false, problem });
        };
        /** The first call's number, by process: a command and the programs that it starts are one run. */
        const runs = new Map<number, number>();
        const take = (record: CallRecord) => {
            if (!isStudents(record)) return;
            const { pid, parent } = record.caller;
            const id = first + record.id;
            this.#last = Math.max(this.#last, id);
            const run = runs.get(pid) ?? runs.get(parent) ?? id;
            runs.set(pid, run);
            const call = toEngineCall(record, id, run);
            const { calls } = this.state;
            const at = calls.findLastIndex(other => other.id === id);
            this.tell({ calls: at < 0 ? [...calls, call].slice(-KEPT) : calls.with(at, call) });
        };
        const begin = async () => {
            this.tell({ problem: undefined });
            const stop = await agent.recordCalls(
                engineSocket.path,
                news => {
                    if (over) return;
                    if ("missed" in news) this.tell({ missed: this.state.missed + news.missed });
                    else take(news);
                },
                fail,
            );
            lifetime.add(stop);
            if (!over) this.tell({ recording: true });
        };
        begin().catch(fail);
        return lifetime.end;
    }
}
