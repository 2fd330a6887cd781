/** The server's side of a guest's Network panel: the page's settings, and the list of requests. */
import * as v from "valibot";
import type { ClassGit } from "../../sandbox/internet/class-git";
import type { Stop } from "../../shared/async/lifetime";
import { ConnectionLog } from "../../sandbox/relay/connection-log";
import { Signal, Store } from "../../shared/state/store";
import { networkCommandSchema, type NetworkUpdate } from "../../sandbox/internet/remote-network";
import { Traffic, type Exchange } from "../../sandbox/internet/traffic";

export class GuestNetwork {
    /** Set while the guest is a student's in a class. */
    git: ClassGit | undefined;
    readonly traffic = new Traffic();
    readonly connections = new ConnectionLog();
    readonly settingsChanged = new Signal<void>();
    readonly standIns = new Store(false);
    /** The id of the lesson that the page shows. */
    lesson = "";
    /** The project whose repository the page lets the guest reach. */
    repository: string | undefined;

    /** Throws if it is no `NetworkCommand`. */
    receive(body: unknown): void {
        const command = v.parse(networkCommandSchema, body);
        if (command.kind === "end") return this.connections.end(command.id);
        if (command.kind === "clear") {
            this.connections.clear();
            return this.traffic.clear();
        }
        this.standIns.set(command.standIns);
        this.lesson = command.lesson;
        this.repository = command.repository;
        this.settingsChanged.emit();
    }

    /** Sends everything now, and then what changes. */
    follow(send: (update: NetworkUpdate) => void): Stop {
        const { traffic } = this;
        let sent = new Set<Exchange>();
        const sendExchanges = (): void => {
            send({ kind: "exchanges", exchanges: traffic.state.map(one => (sent.has(one) ? one.id : one)) });
            sent = new Set(traffic.state);
        };
        const sendMissed = (): void => send({ kind: "missed", images: traffic.missed.state });
        sendExchanges();
        sendMissed();
        const { list } = this.connections;
        const sendConnections = (): void => send({ kind: "connections", connections: list.state });
        sendConnections();
        const stops = [
            traffic.subscribe(sendExchanges),
            traffic.missed.subscribe(sendMissed),
            list.subscribe(sendConnections),
        ];
        return () => stops.forEach(stop => stop());
    }
}
