/** A check in words for its author, who needs every condition. A kind's own description, for students, leaves some out. */
import * as v from "valibot";
import { inEnglish } from "../../shared/i18n/translate";
import { isMap } from "../checks/kinds/compose/shapes";
import { checkKinds } from "../checks/registry";
import type { Fields } from "./draft";

/** The fields that the descriptions have, or that are no condition. */
const DESCRIBED: Record<string, readonly string[]> = {
    container: ["name", "image", "state", "publishes", "count"],
    image: ["ref", "exists"],
    network: ["name", "exists"],
    volume: ["name", "exists"],
    compose: ["down", "volumes"],
    kubernetes: ["kind", "name", "namespace", "exists", "within", "ready", "replicas", "image"],
    http: ["port", "path", "contains", "reads"],
    file: ["path", "exists", "contains"],
};

/** Throws if the fields are not those of the kind. */
export function sentenceOf(name: string, fields: Fields): string {
    const kind = checkKinds.get(name)!;
    const subject = inEnglish(kind.describe(v.parse(kind.schema, fields)));
    const conditions = Object.entries(fields)
        .filter(([key]) => DESCRIBED[name]?.includes(key) === false)
        .flatMap(([key, value]) => conditionsOf(key, value));
    const rest = conditions.length === 0 ? "" : ` (${conditions.join("; ")})`;
    return `Expect ${subject}${rest}.`;
}

function conditionsOf(key: string, value: unknown): string[] {
    if (!isMap(value)) return [value === true ? `${key} is set` : `${key}: ${inWords(value)}`];
    const prefix = ["services", "fields", "file"].includes(key) ? "" : `${key} `;
    return Object.entries(value).flatMap(([inner, one]) => conditionsOf(inner, one).map(words => prefix + words));
}

function inWords(value: unknown): string {
    if (Array.isArray(value)) return value.map(inWords).join(", ");
    return isMap(value) ? Object.values(value).map(inWords).join(" ") : String(value);
}
