import { oneAtATime } from "../../../../shared/async/exclusively";
import type { Bytes } from "../../../../shared/bytes/bytes";
import { DrydockError } from "../../../../shared/errors";
import type { GuestFiles } from "../../../../machine/agent/agent";

export const HUB_FOLDER = "/var/lib/drydock/hub";

const codeOf = (thrown: unknown): string => (thrown instanceof DrydockError ? thrown.code : "");

/** The hub's folder in a sandbox. Rejects with "sandboxes.storage", whose message has none of the agent's text. */
export class Disk {
    /** Bounds the replies that are in memory. */
    readonly #inOrder = oneAtATime();

    constructor(private readonly files: GuestFiles) {}

    /** "unfit": it is not a file of at most `limit` bytes. */
    read(path: string, limit: number): Promise<Bytes | "missing" | "unfit"> {
        return this.#run(() =>
            this.files.read(`${HUB_FOLDER}/${path}`, { limit }).catch((thrown: unknown) => {
                if (codeOf(thrown) === "agent.not-found") return "missing" as const;
                if (["agent.file-too-large", "agent.not-a-file"].includes(codeOf(thrown))) return "unfit" as const;
                throw thrown;
            }),
        );
    }

    write(path: string, content: Bytes): Promise<void> {
        return this.#run(() => this.files.write(`${HUB_FOLDER}/${path}`, content, { mode: 0o600 }));
    }

    /** `to` has no folder. */
    rename(from: string, to: string): Promise<void> {
        return this.#run(() => this.files.rename(`${HUB_FOLDER}/${from}`, `${HUB_FOLDER}/${to}`));
    }

    remove(path: string): Promise<void> {
        return this.#run(() => this.files.remove(`${HUB_FOLDER}/${path}`));
    }

    async #run<T>(work: () => Promise<T>): Promise<T> {
        try {
            return await this.#inOrder(work);
        } catch (cause) {
            const [message, advice] =
                codeOf(cause) === "agent.no-space"
                    ? [
                          "The sandbox's disk has no room for pushed images.",
                          "Free space, for example with docker system prune.",
                      ]
                    : [`The pushed images in ${HUB_FOLDER} cannot be accessed.`, "Try again, or remove that folder."];
            throw new DrydockError("sandboxes.storage", message, advice, { cause });
        }
    }
}
