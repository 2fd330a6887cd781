/**
 * A tab whose guest runs on the server. The guest needs no checkpoint to survive a reload, but the page's part of one is
 * still needed: it goes into the tab's session storage as the page unloads.
 */
import { profileName } from "../../../shared/browser/profile";
import { siteUrl } from "../../../shared/browser/site";
import type { MachineNeeds } from "../../../course/format/lesson-address";
import { noNativeCluster } from "../../../machine/errors";
import type { Machine } from "../../../machine/machine";
import { GATEWAY_PATH } from "../../../machine/remote/address";
import { GatewayMachine, newId } from "../../../machine/remote/gateway-machine";
import { readPageMemory, writePageMemory, type PageMemory } from "../checkpoints/page-memory";
import type { Session } from "../session/session";
import type { StandInChoice } from "../session/stand-ins";
import { ServerNetwork } from "./server-network";

type Key = "guest" | "page";

export class NativeTab {
    readonly network: ServerNetwork;
    /** Only the page's first machine continues it. */
    #earlierGuest = read("guest");

    /** `lesson`: the id of the one that is open. */
    constructor(
        private readonly secret: string,
        standIns: StandInChoice,
        private readonly lesson: () => string,
    ) {
        this.network = new ServerNetwork(standIns, lesson);
    }

    /** What the tab's last page left, if that showed the same lesson. */
    memory(): PageMemory | undefined {
        const memory = readPageMemory(read("page") ?? "");
        return memory?.engine.progress.lesson === this.lesson() ? memory : undefined;
    }

    createMachine({ cluster }: MachineNeeds): Machine {
        const guest = this.#earlierGuest ?? newId();
        this.#earlierGuest = undefined;
        write("guest", guest);
        const openSocket = (): WebSocket => {
            if (cluster) throw noNativeCluster();
            return new WebSocket(siteUrl(GATEWAY_PATH).href.replace(/^http/, "ws"));
        };
        const machine = new GatewayMachine({ openSocket, secret: this.secret, guest });
        this.network.follow(machine);
        return machine;
    }

    saveOnUnload(session: Pick<Session, "state" | "subscribe">, memory: () => PageMemory): void {
        // after a crash, a stale memory would report the commands since then a second time
        session.subscribe(({ kind }) => {
            if (kind !== "starting") write("page", "");
        });
        addEventListener("pagehide", () => {
            if (session.state.kind !== "ready") return;
            const now = memory();
            if (!write("page", writePageMemory(now))) write("page", writePageMemory({ ...now, files: undefined }));
        });
    }
}

const nameOf = (key: Key): string => profileName(`drydock.native-${key}`);

function read(key: Key): string | undefined {
    try {
        return sessionStorage.getItem(nameOf(key)) ?? undefined;
    } catch {
        return undefined; // `write` reports a browser without storage
    }
}

/** False if there is no storage, or no room in it. */
function write(key: Key, text: string): boolean {
    try {
        sessionStorage.setItem(nameOf(key), text);
        return true;
    } catch (thrown) {
        console.warn("The browser did not store what a reload needs to reattach.", thrown);
        return false;
    }
}
