/** Notes what a check asks and what it is answered, for the lesson's author. */
import { shellWords } from "../checks/outcome";
import type { CheckSources } from "../checks/runner/run";
import { english } from "../../shared/i18n/translate";

export interface Seen {
    /** `docker.containers.inspect("web")` */
    asked: string;
    answer: string;
}

/** Characters of one answer that are kept. */
const KEPT = 8_000;

/** The same sources, which add everything that is asked of them to `seen`. */
export function noted(sources: CheckSources, seen: Seen[]): CheckSources {
    const note = (asked: string): Seen => {
        const entry = { asked, answer: "(no response)" };
        seen.push(entry);
        return entry;
    };
    const list = <T extends object>(name: string, target: T): T =>
        onFirstUse(target, () => (note(name).answer = shown(target)));
    const { onHost } = sources;
    return {
        docker: asking(sources.docker, "docker", note),
        workspace: asking(sources.workspace, "workspace", note),
        exec: (argv, options) => answered(note(`run ${shellWords(argv)}`), sources.exec(argv, options)),
        http: async (address, request) => {
            const where = "port" in address ? `port ${address.port}` : JSON.stringify(address);
            const entry = note(`${request.method} ${new URL(request.url).pathname} (${where})`);
            const response = await answered(entry, sources.http(address, request));
            const head = `${response.status} ${response.statusText}\n${[...response.headers].map(([name, value]) => `${name}: ${value}\n`).join("")}`;
            return reading(response, text => (entry.answer = limited(`${head}\n${text}`)));
        },
        commands: list("commands in the terminals", sources.commands),
        running: list("commands that are still running", sources.running),
        events: list("events of the engine", sources.events),
        began: sources.began,
        ...(onHost && {
            onHost: host => {
                const { docker, exec, http } = noted({ ...sources, ...onHost(host) }, seen);
                return { docker, exec, http };
            },
        }),
        missedImages: list("images that are not here", sources.missedImages),
        answers: list("answers to questions", sources.answers),
    };
}

/** The same answer; `onText` gets the body as far as the check has read it. */
function reading(response: Response, onText: (text: string) => void): Response {
    onText("");
    if (!response.body) return response;
    const decoder = new TextDecoder();
    let text = "";
    const body = response.body.pipeThrough(
        new TransformStream<Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>>({
            transform(chunk, controller) {
                text += decoder.decode(chunk, { stream: true });
                onText(text);
                controller.enqueue(chunk);
            },
        }),
    );
    return new Response(body, response);
}

/** An object whose methods, also those of objects in it, note what they are asked. */
function asking<T extends object>(target: T, name: string, note: (asked: string) => Seen): T {
    return new Proxy(target, {
        get(_, key) {
            const value: unknown = Reflect.get(target, key);
            const inner = `${name}.${String(key)}`;
            if (typeof value === "object" && value !== null) return asking(value, inner, note);
            if (typeof value !== "function") return value;
            return (...given: unknown[]): unknown => {
                const written = given.filter(one => !(one instanceof AbortSignal)).map(withoutSignal);
                const result: unknown = Reflect.apply(value, target, given);
                const entry = note(`${inner}(${written.join(", ")})`);
                return result instanceof Promise ? answered(entry, result) : result;
            };
        },
    });
}

const withoutSignal = (value: unknown): string =>
    JSON.stringify(value, (_name, inner: unknown) => (inner instanceof AbortSignal ? undefined : inner));

function onFirstUse<T extends object>(target: T, use: () => void): T {
    let used = false;
    return new Proxy(target, {
        get(_, key) {
            if (!used) use();
            used = true;
            const value: unknown = Reflect.get(target, key);
            return typeof value === "function" ? (value.bind(target) as unknown) : value;
        },
    });
}

async function answered<T>(entry: Seen, answer: Promise<T>): Promise<T> {
    try {
        const value = await answer;
        entry.answer = shown(value);
        return value;
    } catch (thrown) {
        entry.answer = `failed: ${thrown instanceof Error ? thrown.message : String(thrown)}`;
        throw thrown;
    }
}

function shown(value: unknown): string {
    if (value === undefined) return "(there is none)";
    if (typeof value === "string") return limited(value);
    if (value instanceof Uint8Array) return limited(new TextDecoder().decode(value));
    const plain = value instanceof Map ? Object.fromEntries(value) : value;
    return limited(
        JSON.stringify(
            plain,
            (_name, inner: unknown) => (inner instanceof Uint8Array ? new TextDecoder().decode(inner) : inner),
            2,
        ),
    );
}

const limited = (text: string): string =>
    text.length <= KEPT
        ? text
        : `${text.slice(0, KEPT)}\n… ${english("{count, plural, one {# more character} other {# more characters}}", { count: text.length - KEPT })}`;
