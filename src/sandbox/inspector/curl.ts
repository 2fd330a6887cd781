/** The same request by hand. */
import { shellWord } from "../../shared/text/shell-word";
import type { EngineCall } from "./calls";
import { MASK } from "./secrets";

/** Headers that curl sends anyway, or that are nobody's business. */
const SKIPPED = [
    "user-agent",
    "accept-encoding",
    "content-length",
    "host",
    "connection",
    "upgrade",
    "transfer-encoding",
    "traceparent",
];

/** undefined where curl cannot do it: the client sent no text, or spoke another protocol afterwards. */
export function curlOf({ method, path, request, raw }: EngineCall): string | undefined {
    if (request.kind === "binary" || request.kind === "cut") return undefined;
    if (raw && /^(\/v[\d.]+)?\/(grpc|session)\b/.test(path)) return undefined;
    const words = ["curl"];
    // -N and --output - : pieces as they come, whatever bytes they are
    if (raw || /\/(logs|attach|events)\b/.test(path)) words.push("-N", "--output", "-");
    words.push("--unix-socket", "/var/run/docker.sock");
    if (method === "HEAD") words.push("--head");
    else if (method !== (request.kind === "text" ? "POST" : "GET")) words.push("-X", method);
    for (const [name, value] of request.headers)
        if (!SKIPPED.includes(name.toLowerCase()) && value !== MASK) words.push("-H", `${name}: ${value}`);
    if (request.kind === "text") words.push("-d", plainBody(request.text));
    words.push(`http://localhost${path}`);
    return words.map(shellWord).join(" ");
}

/** Their 0, false or "" means something else to the engine than a missing field, also inside. */
const MEANT = ["Replicas", "StopTimeout", "Init", "Labels", "DriverOpts", "Options"];

/** JSON without the fields that say nothing: the client sends every setting there is, and the engine takes a missing one for its default. */
export function plainBody(text: string, indent?: number): string {
    try {
        return JSON.stringify(withoutEmpty(JSON.parse(text)) ?? {}, null, indent);
    } catch {
        return text; // no JSON
    }
}

function withoutEmpty(value: unknown): unknown {
    if (value === null || value === "" || value === 0 || value === false) return undefined;
    if (Array.isArray(value)) return value.length === 0 || value.every(one => one === 0) ? undefined : value;
    if (typeof value !== "object") return value;
    const fields = Object.entries(value).flatMap(([name, field]) => {
        // an empty object in a map is a name without settings: {"80/tcp": {}}
        const means = isEmptyObject(field) ? /\W/.test(name) : field !== null && MEANT.includes(name);
        const kept = means ? field : withoutEmpty(field);
        return kept === undefined ? [] : [[name, kept]];
    });
    return fields.length === 0 ? undefined : Object.fromEntries(fields);
}

const isEmptyObject = (value: unknown): boolean =>
    typeof value === "object" && value !== null && !Array.isArray(value) && Object.keys(value).length === 0;
