/** The Network panel's data for a guest whose internet the server answers. The server decides whether it has internet access. */
import type { MissedImage } from "../../../shared/domain/missing-image";
import { Store } from "../../../shared/state/store";
import type { NetworkCommand, NetworkUpdate } from "../../../sandbox/internet/remote-network";
import type { RelayedConnection } from "../../../sandbox/internet/relayed-connection";
import type { Exchange } from "../../../sandbox/internet/traffic";
import type { GatewayMachine } from "../../../machine/remote/gateway-machine";
import type { PageNetwork } from "../session/network";
import type { StandInChoice } from "../session/stand-ins";

export class ServerNetwork implements PageNetwork {
    readonly exchanges = new Store<readonly Exchange[]>([]);
    readonly connections = new Store<readonly RelayedConnection[]>([]);
    readonly online = new Store(false);
    readonly standIns: PageNetwork["standIns"];
    #missed: readonly MissedImage[] = [];
    #machine: GatewayMachine | undefined;
    #repository: string | undefined;

    /** `lesson`: the id of the one that is open. */
    constructor(
        private readonly choice: StandInChoice,
        private readonly lesson: () => string,
    ) {
        this.standIns = choice.state;
    }

    /** The previous machine has stopped by now. */
    follow(machine: GatewayMachine): void {
        this.#machine = machine;
        this.#repository = undefined;
        this.connections.set([]);
        machine.connected.listen(() => this.#sendSettings());
        machine.networkMessages.listen(update => this.#receive(update as NetworkUpdate));
    }

    /** Lets the current machine reach this project's repository. Call it only once the machine is known to be the project's. */
    allowRepository(project: string | undefined): void {
        if (project === undefined) return;
        this.#repository = project;
        this.#sendSettings();
    }

    readonly missedImages = (): readonly MissedImage[] => this.#missed;

    clear(): void {
        this.#send({ kind: "clear" });
    }

    endConnection(id?: number): void {
        this.#send({ kind: "end", id });
    }

    setStandIns(on: boolean): void {
        this.choice.choose(on);
        this.#sendSettings();
    }

    /** Called for each lesson that is opened. */
    lessonWantsStandIns(on: boolean, byDefault?: boolean): void {
        this.choice.lessonWants(on, byDefault);
        this.#sendSettings();
    }

    #sendSettings(): void {
        this.#send({
            kind: "settings",
            standIns: this.choice.on.state,
            lesson: this.lesson(),
            repository: this.#repository,
        });
    }

    #send(command: NetworkCommand): void {
        this.#machine?.sendToNetwork(command);
    }

    #receive(update: NetworkUpdate): void {
        if (update.kind === "missed") this.#missed = update.images;
        else if (update.kind === "connections") this.connections.set(update.connections);
        else {
            const known = new Map(this.exchanges.state.map(one => [one.id, one]));
            this.exchanges.set(update.exchanges.map(one => (typeof one === "number" ? known.get(one)! : one)));
        }
    }
}
