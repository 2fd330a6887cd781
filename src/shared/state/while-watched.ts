import { Lifetime, type Stop } from "../async/lifetime";
import { Store, type Readable } from "./store";

/**
 * A state that is read from a source, such as a machine, only while there is one and somebody subscribes. Sources may
 * follow one another.
 */
export abstract class WhileWatched<Source, State> implements Readable<State> {
    readonly #state: Store<State>;
    #subscribers = 0;
    #source: Source | undefined;
    #unfollow: Stop | undefined;

    constructor(private readonly nothing: State) {
        this.#state = new Store(nothing);
    }

    get state(): State {
        return this.#state.state;
    }

    subscribe(listener: (state: State) => void): Stop {
        const lifetime = new Lifetime();
        lifetime.add(this.#state.subscribe(listener));
        this.#subscribers++;
        lifetime.add(() => {
            this.#subscribers--;
            this.#update();
        });
        this.#update();
        return lifetime.end;
    }

    /** There is a source, until the returned stop is called. */
    start(source: Source): Stop {
        this.#source = source;
        this.#update();
        return () => {
            this.#source = undefined;
            this.#update();
            this.#state.set(this.left(this.state));
        };
    }

    /** Reads the source until the returned stop is called. */
    protected abstract follow(source: Source): Stop;

    /** What is shown of a source that has gone. */
    protected left(_state: State): State {
        return this.nothing;
    }

    protected get source(): Source | undefined {
        return this.#source;
    }

    protected tell(news: Partial<State>): void {
        this.#state.set({ ...this.state, ...news });
    }

    #update(): void {
        const wanted = this.#subscribers > 0 && this.#source !== undefined;
        if (wanted === (this.#unfollow !== undefined)) return;
        const unfollow = this.#unfollow;
        this.#unfollow = undefined;
        unfollow?.();
        if (wanted) this.#unfollow = this.follow(this.#source!);
    }
}
