/** Docker names a flag or a Compose key that it does not know, but not its own version, which is often the reason. */
import { decodeText, type Bytes } from "../../../shared/bytes/bytes";
import { list, msg, type Message } from "../../../shared/i18n/message";
import type { Agent } from "../../../machine/agent/agent";

/** Each has what was refused as its group. Checkpoints of earlier releases have Docker 26, with other words. */
const REFUSALS = [
    /(?:^|^ERROR: |parse error on line \d+: )unknown (?:shorthand )?flag: (?:'.' in )?([\w-]+)/m,
    /^(?:docker: unknown command: docker |unknown docker command: "|ERROR: unknown command: "|docker: '(?=\S+' is not a docker))([\w -]+)/m,
    /parse error on line \d+: unknown instruction: (\w+)/,
    /^validating .* additional properties ('[\w.-]+'(?:, '[\w.-]+')*) not allowed/m,
    /^(?:validating |services\b).* Additional property ([\w.-]+) is not allowed/m,
    /^validating \S+ ([\w.-]+) value must be one of/m,
];

const PACKAGES = ["docker-cli", "docker-compose", "docker-buildx"];
/** Characters. A program's output may imitate a refusal. */
const LONGEST_NAMES = 200;

/** The flags, commands or keys that Docker refused in this output. */
function refusedIn(printed: string): string[] {
    const [found] = REFUSALS.flatMap(pattern => pattern.exec(printed)?.[1] ?? []);
    return found?.slice(0, LONGEST_NAMES).replaceAll("'", "").split(", ") ?? [];
}

/** Asks the guest for its versions, and only after a refusal. undefined without one, or if the guest does not answer. */
export async function tooNewNote(agent: Pick<Agent, "exec">, printed: string): Promise<Message | undefined> {
    const refused = refusedIn(printed);
    if (refused.length === 0) return undefined;
    // the error itself has been printed, so a note is not worth a second one
    const answer = await agent.exec(["dpkg-query", "--show", ...PACKAGES]).catch(() => undefined);
    const [docker, compose, buildx] = PACKAGES.map(
        name => new RegExp(`^${name}\\t(?:\\d+:)?([\\d.]+)`, "m").exec(answer?.stdout ?? "")?.[1],
    );
    if (!docker || !compose || !buildx) return undefined;
    return msg(
        "Check the spelling of {names}. If it is right, you may need a newer version: this sandbox has Docker {docker}, Compose {compose} and Buildx {buildx}.",
        { names: list(refused.map(name => `\`${name}\``)), docker, compose, buildx },
    );
}

/** Characters of a stream that are kept, for a message that arrives in two chunks. */
const OVERLAP = 1_000;

/** Finds the first refusal in a program's streams, whatever its status: a script may continue after it. */
export class RefusalWatch {
    #printed = "";

    watch(stream: ReadableStream<Bytes>): ReadableStream<Bytes> {
        let recent = "";
        const transform = (chunk: Bytes, controller: TransformStreamDefaultController<Bytes>): void => {
            if (!this.#printed) {
                recent = recent.slice(-OVERLAP) + decodeText(chunk);
                const lines = recent.slice(0, recent.lastIndexOf("\n") + 1);
                if (refusedIn(lines).length > 0) this.#printed = lines;
            }
            controller.enqueue(chunk);
        };
        return stream.pipeThrough(new TransformStream({ transform }));
    }

    note(agent: Pick<Agent, "exec">): Promise<Message | undefined> {
        return tooNewNote(agent, this.#printed);
    }
}
