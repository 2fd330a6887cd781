/** The relay of the page's server: for the playground and projects, and only with the student's consent. */
import type { Lesson } from "../../../course/format/lesson";
import type { MirrorConsent } from "../../../sandbox/internet/mirror/consent";
import { ConnectionLog } from "../../../sandbox/relay/connection-log";
import { GuestRelay, type RelayMode } from "../../../sandbox/relay/guest-relay";
import { RELAY_PATH } from "../../../sandbox/relay/relay";
import { RemoteRelay } from "../../../sandbox/relay/remote-relay";
import { Store } from "../../../shared/state/store";
import { isOwnWork } from "./real-images";

export interface RelayOffer {
    ports: readonly number[];
    consent: MirrorConsent;
    /** The page's address. */
    site: URL;
    /** In a class, the student's sign-in. */
    credential: () => string | undefined;
}

export class PageRelay {
    readonly mode: Store<RelayMode>;
    readonly #relay: RemoteRelay | undefined;
    /** Of the student's VM and of those that test a project. */
    readonly #log = new ConnectionLog();
    #isOwnWork = false;

    /** Without an offer, guests only get the notices. */
    constructor(private readonly offer?: RelayOffer) {
        this.mode = new Store<RelayMode>(offer ? "lesson" : "absent");
        if (!offer) return;
        const url = new URL(RELAY_PATH, offer.site).href.replace(/^http/, "ws");
        this.#relay = new RemoteRelay(offer.ports, () => new WebSocket(url, offer.credential() ?? []));
        offer.consent.choice.subscribe(() => this.#update());
    }

    /** Call it before the lesson runs anything. `imported`: the imported courses that have run in the machine, its own too. */
    follow(lesson: Pick<Lesson, "id" | "project">, imported: readonly string[]): void {
        // closed first, so that it is never open under the wrong answer
        this.#isOwnWork &&= isOwnWork(lesson);
        this.offer?.consent.setImported(imported);
        this.#isOwnWork = isOwnWork(lesson);
        this.#update();
    }

    /** For one VM at a time. */
    forGuest(): GuestRelay {
        return new GuestRelay({
            relay: this.#relay,
            mode: this.mode,
            log: this.#log,
            ask: () => this.offer!.consent.ask(),
        });
    }

    #update(): void {
        if (this.offer) this.mode.set(this.#isOwnWork ? this.offer.consent.choice.state : "lesson");
    }
}
