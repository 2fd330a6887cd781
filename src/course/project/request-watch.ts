/** Notes the downloads that could have worked on the student's own computer, but did not here, and those that got a substitute. */
import type { Internet } from "../../sandbox/internet/internet";
import type { Told } from "../../sandbox/internet/request-events";
import type { GuestRelay } from "../../sandbox/relay/guest-relay";
import { sameImage } from "../../shared/domain/image-reference";
import { standInText, type StandIn } from "../../shared/domain/missing-image";
import { msg, type Message } from "../../shared/i18n/message";
import { inEnglish } from "../../shared/i18n/translate";
import { breaksPin } from "./pinned-image";

/** Docker, apt, npm and pip ask for these, and do without them. */
const OPTIONAL = /^\/v2\/|\/dists\/|^\/-\/npm\/|^\/npm$|\.metadata$/;

/** A submission decides how many there are. */
const MOST_NOTES = 20;

/** Milliseconds since a connection's last byte, during which it counts as a download. */
const STILL_DOWNLOADING = 5_000;

export class RequestWatch {
    /** By their English. */
    readonly #notes = new Map<string, Message>();
    #missingImage: string | undefined;
    #failedRequest: Message | undefined;
    #substitute: StandIn | undefined;
    /** Those that the project requires. undefined during its own setup. */
    #authorsImages: readonly string[] | undefined;
    #pending = 0;
    #relay: GuestRelay | undefined;

    /** Sentences. */
    get notes(): Message[] {
        const hosts = this.internet?.hosts;
        if (!hosts) return [...this.#notes.values()];
        const named = hosts.slice(0, MOST_NOTES).join(", ") + (hosts.length > MOST_NOTES ? ", …" : "");
        const note =
            hosts.length === 0
                ? msg("The tests had internet access, and connected to no host.")
                : msg("The tests had internet access, and connected to {hosts}.", { hosts: named });
        return [note, ...this.#notes.values()];
    }

    /** undefined without internet access. */
    get internet(): GuestRelay["record"] {
        return this.#relay?.record;
    }

    /** Notes the guest's real connections too. */
    follow(relay: GuestRelay): void {
        this.#relay = relay;
        relay.noticed.listen(({ host }) => {
            if (relay.isOn) this.#failedRequest = msg("{address} could not be downloaded here.", { address: host });
        });
    }

    /** A sentence on a download that failed. */
    get obstacle(): Message | undefined {
        const image = this.#missingImage;
        return image === undefined ? this.#failedRequest : msg("The image {image} is not available here.", { image });
    }

    /** The last one that was asked for in vain. */
    get missingImage(): string | undefined {
        return this.#missingImage;
    }

    /** The first substitute for a version that the submission pinned. */
    get substitute(): StandIn | undefined {
        return this.#substitute;
    }

    get isDownloading(): boolean {
        return this.#pending > 0 || Date.now() - (this.#relay?.log.lastActive ?? 0) < STILL_DOWNLOADING;
    }

    /** Stand-ins before this call, and those for the project's own `images`, are the author's choice. */
    beginSubmission(images: readonly string[]): void {
        this.#authorsImages = images;
    }

    /** After a success: Compose asks for an image before it builds it. */
    forgetMissingImage(): void {
        this.#missingImage = undefined;
    }

    /** For `solve`, where a download that fails is the author's to correct. */
    readonly watchStandIns =
        (internet: Internet): Internet =>
        async (request, tell) => {
            this.#pending++;
            try {
                return await internet(request, told => {
                    this.#noteStandIn(told);
                    tell?.(told);
                });
            } finally {
                this.#pending--;
            }
        };

    readonly watch =
        (internet: Internet): Internet =>
        async (request, tell) => {
            const { origin, pathname } = new URL(request.url);
            const fail = (): void =>
                void (this.#failedRequest = msg("{address} could not be downloaded here.", {
                    address: (origin + pathname).slice(0, 200),
                }));
            try {
                const response = await this.watchStandIns(internet)(request, told => {
                    if (told.kind === "unknown-host") fail();
                    this.#noteMissing(told);
                    tell?.(told);
                });
                const { status } = response;
                if (status >= 500 || status === 429 || (status > 401 && !OPTIONAL.test(pathname))) fail();
                return response;
            } catch (thrown) {
                if (!request.signal.aborted) fail();
                throw thrown;
            }
        };

    #noteMissing(told: Told): void {
        if (told.kind === "missing-image") this.#missingImage = told.image.asked;
        if (told.kind === "missing-packages")
            this.#failedRequest = msg("{address} could not be downloaded here.", {
                address: told.names.join(", ").slice(0, 200),
            });
    }

    #noteStandIn(told: Told): void {
        if (told.kind !== "stand-in" && told.kind !== "package-stand-in") return;
        const { standIn } = told;
        const note = standInText(standIn);
        if (this.#notes.size < MOST_NOTES) this.#notes.set(inEnglish(note), note);
        if (!this.#authorsImages || this.#authorsImages.some(image => sameImage(image, standIn.asked))) return;
        if (told.kind === "package-stand-in" || breaksPin(standIn)) this.#substitute ??= standIn;
    }
}
