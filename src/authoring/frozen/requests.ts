/** Follows the guest's requests during a build: what the catalogue answered, and when the last one ended. */
import { familiarImage } from "../../shared/domain/image-reference";
import type { Internet } from "../../sandbox/internet/internet";
import { PIP_PATH } from "../../sandbox/internet/package-indexes/python-packages";
import type { Told } from "../../sandbox/internet/request-events";

/** The folders of the package indexes that are packs of their own. */
const INDEXES = new Map([
    ["debian.lab", "debian"],
    ["node.lab", "node"],
    ["go.lab", "go"],
    ["conda.lab", "conda"],
]);

function indexOf({ hostname, pathname }: URL): string | undefined {
    return hostname === "python.lab" && pathname.startsWith(PIP_PATH) ? "pip" : INDEXES.get(hostname);
}

export class Requests {
    readonly images = new Set<string>();
    readonly indexes = new Set<string>();
    /** The image that answered, by the one asked for. */
    readonly standIns = new Map<string, string>();
    #open = 0;
    #last = performance.now();

    /** Milliseconds since a request was last under way. */
    get quietFor(): number {
        return this.#open > 0 ? 0 : performance.now() - this.#last;
    }

    watch(internet: Internet): Internet {
        return async (request, tell) => {
            const heard: Told[] = [];
            this.#open++;
            try {
                const response = await internet(request, told => {
                    heard.push(told);
                    tell?.(told);
                });
                if (!heard.some(({ kind }) => kind === "mirrored")) this.#note(request, response, heard);
                return response;
            } finally {
                this.#open--;
                this.#last = performance.now();
            }
        };
    }

    #note({ url, method }: Request, { ok }: Response, heard: readonly Told[]): void {
        const index = indexOf(new URL(url));
        // also after a 404, which go needs and only the pack can give. npm's audit, a POST, and its question
        // about stand-ins do not read the index
        if (index !== undefined && method === "GET" && !url.includes("/-/sandbox/")) this.indexes.add(index);
        if (!ok) return;
        const standIn = heard.find(told => told.kind === "stand-in")?.standIn;
        const act = heard.find(told => told.kind === "registry")?.act;
        if (standIn) {
            this.standIns.set(standIn.asked, standIn.answered);
            this.images.add(familiarImage(standIn.answered));
        } else if (act?.verb === "manifest" && !act.reference.includes(":"))
            this.images.add(familiarImage(`${act.repository}:${act.reference}`));
    }
}
