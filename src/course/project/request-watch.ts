/** Notes the downloads that could have worked on the student's own computer, but did not here. */
import type { Internet } from "../../sandbox/internet/internet";
import type { Told } from "../../sandbox/internet/request-events";
import { standInText } from "../../shared/domain/missing-image";
import { msg, type Message } from "../../shared/i18n/message";
import { inEnglish } from "../../shared/i18n/translate";

/** Docker, apt, npm and pip ask for these, and do without them. */
const OPTIONAL = /^\/v2\/|\/dists\/|^\/-\/npm\/|^\/npm$|\.metadata$/;

/** A submission decides how many there are. */
const MOST_NOTES = 20;

export class RequestWatch {
    /** By their English. */
    readonly #notes = new Map<string, Message>();
    #missingImage: Message | undefined;
    #failedRequest: Message | undefined;

    /** Sentences. */
    get notes(): Message[] {
        return [...this.#notes.values()];
    }

    /** A sentence on a download that failed. */
    get obstacle(): Message | undefined {
        return this.#missingImage ?? this.#failedRequest;
    }

    /** After a success: Compose asks for an image before it builds it. */
    forgetMissingImage(): void {
        this.#missingImage = undefined;
    }

    readonly watch =
        (internet: Internet): Internet =>
        async (request, tell) => {
            const { origin, pathname } = new URL(request.url);
            const fail = (): void =>
                void (this.#failedRequest = msg("{address} could not be downloaded here.", {
                    address: (origin + pathname).slice(0, 200),
                }));
            try {
                const response = await internet(request, told => {
                    if (told.kind === "unknown-host") fail();
                    this.#note(told);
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

    #note(told: Told): void {
        if (told.kind === "missing-image")
            this.#missingImage = msg("The image {image} is not available here.", { image: told.image.asked });
        if ((told.kind === "stand-in" || told.kind === "package-stand-in") && this.#notes.size < MOST_NOTES) {
            const note = standInText(told.standIn);
            this.#notes.set(inEnglish(note), note);
        }
    }
}
