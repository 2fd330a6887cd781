/** Notes the downloads that could have worked on the student's own computer, but did not here. */
import type { Internet } from "../../sandbox/internet/internet";
import type { Told } from "../../sandbox/internet/request-events";
import { standInText } from "../../shared/domain/missing-image";
import { inEnglish } from "../../shared/i18n/translate";

/** Docker, apt, npm and pip ask for these, and do without them. */
const OPTIONAL = /^\/v2\/|\/dists\/|^\/-\/npm\/|^\/npm$|\.metadata$/;

/** A submission decides how many there are. */
const MOST_NOTES = 20;

export class RequestWatch {
    readonly #notes = new Set<string>();
    #missingImage: string | undefined;
    #failedRequest: string | undefined;

    /** Sentences. */
    get notes(): string[] {
        return [...this.#notes];
    }

    /** A sentence on a download that failed. */
    get obstacle(): string | undefined {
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
                void (this.#failedRequest = `${(origin + pathname).slice(0, 200)} could not be downloaded here.`);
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
        if (told.kind === "missing-image") this.#missingImage = `The image ${told.image.asked} is not available here.`;
        if ((told.kind === "stand-in" || told.kind === "package-stand-in") && this.#notes.size < MOST_NOTES)
            this.#notes.add(inEnglish(standInText(told.standIn)));
    }
}
