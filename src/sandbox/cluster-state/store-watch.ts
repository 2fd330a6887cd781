import { askRing, askStore, type Ring, type StoreAnswer } from "./labstore";
import { ProgramWatch, type AskingAgent } from "./program-watch";

/** Follows the nodes of labstore, and the ring as one of them sees it. */
export class StoreWatch extends ProgramWatch<StoreAnswer> {
    #ring: Ring | undefined;

    constructor(agent: AskingAgent) {
        super(agent, {
            port: 7000,
            isStartedBy: command => /\blabstore\b(?!.*\blabm[qr]\b)/.test(command),
            ask: askStore,
        });
    }

    get ring(): Ring | undefined {
        return this.found.length > 0 ? this.#ring : undefined;
    }

    override async ask(signal: AbortSignal): Promise<void> {
        const before = new Set(this.found.map(({ answer }) => answer));
        await super.ask(signal);
        if (this.found.every(({ answer }) => before.has(answer))) return;
        const keys = new Set(this.found.flatMap(({ answer }) => answer.copies.map(({ key }) => key)));
        this.#ring = (await this.askAny(get => askRing(get, [...keys]), signal)) ?? this.#ring;
    }
}
