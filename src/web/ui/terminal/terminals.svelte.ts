import { hostsOf } from "../../../course/format/cluster-setup/cluster";
import { TerminalTab, type RecalledTerminal, type TerminalMemory, type TerminalParts } from "./terminal-tab.svelte";

/** The tabs. There is always at least one. */
export class Terminals {
    #tabs = $state.raw<readonly TerminalTab[]>([]);
    #active = $state.raw<TerminalTab>();

    constructor(private readonly parts: TerminalParts) {}

    get tabs(): readonly TerminalTab[] {
        return this.#tabs;
    }

    get active(): TerminalTab | undefined {
        return this.#active;
    }

    get #hosts(): number {
        return hostsOf(this.parts.cluster()).length;
    }

    /** Opens the first terminal that is not open yet, counting from `from`. */
    open(from = 1): TerminalTab {
        let number = from;
        while (this.#tabs.some(tab => tab.number === number)) number++;
        const tab = new TerminalTab(number, this.parts);
        this.#tabs = [...this.#tabs, tab].sort((one, other) => one.number - other.number);
        this.#active = tab;
        void tab.start();
        return tab;
    }

    /** To be kept with the machine. */
    get memory(): TerminalMemory[] {
        return this.#tabs.map(tab => tab.memory(tab === this.#active));
    }

    /** Puts the tabs of a kept machine in the place of those that are there. */
    recall(kept: readonly RecalledTerminal[]): void {
        for (const tab of this.#tabs) tab.close();
        this.#tabs = kept.map(one => new TerminalTab(one.number, this.parts, one));
        this.#active = this.#tabs[kept.findIndex(({ active }) => active)] ?? this.#tabs[0];
        for (const tab of this.#tabs) void tab.start();
        if (this.#tabs.length === 0) this.open();
    }

    choose(tab: TerminalTab): void {
        this.#active = tab;
    }

    close(tab: TerminalTab): void {
        const at = this.#tabs.indexOf(tab);
        this.#tabs = this.#tabs.filter(other => other !== tab);
        tab.close();
        if (this.#tabs.length === 0) this.open();
        else if (this.#active === tab) this.#active = this.#tabs[Math.max(0, at - 1)];
    }

    /**
     * Activates terminal `number`, and opens it if it does not exist. Default: the active one; with hosts the first,
     * since a command must not depend on which tab the student has looked at last.
     */
    show(number = this.#hosts > 0 ? 1 : this.#active?.number): TerminalTab {
        const tab = this.#tabs.find(other => other.number === number) ?? this.open(number);
        this.#active = tab;
        return tab;
    }

    /** Types a command in the terminal that `show` chooses. */
    async run(text: string, options: { terminal?: number; interrupt?: boolean } = {}): Promise<void> {
        await this.show(options.terminal).run(text, options);
    }

    /** Activates a terminal on the VM in which nothing runs, the active one if possible, and opens one if there is none. */
    showFree(except?: TerminalTab): TerminalTab {
        const isFree = (tab: TerminalTab | undefined): boolean =>
            tab !== undefined && tab !== except && !tab.host && tab.phase !== "ended" && tab.holder === undefined;
        return (this.#active = [this.#active, ...this.#tabs].find(isFree) ?? this.open(this.#hosts + 1));
    }

    /** Runs what waits in a terminal in one that is free, and opens that if there is none. Not for a host's terminal. */
    async moveQueue(from: TerminalTab): Promise<void> {
        const queued = from.takeQueue();
        const to = this.showFree(from);
        to.focus();
        for (const text of queued) await to.run(text);
    }

    /** Call it after the machine was restarted. */
    restartAll(): void {
        for (const tab of this.#tabs) tab.restart("machine");
    }
}
