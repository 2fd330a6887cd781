/**
 * The Compose Specification's JSON schema as the machine's `docker compose` uses it. That version describes hardly any
 * of its fields, so the descriptions come from a later one.
 */
import spec from "./spec/compose-spec-2.4.8.json";
import later from "./spec/compose-spec-2.10.2.json";

/** `schema` with the descriptions that `other` has in the same places; everything else stays as it is. */
export function withDescriptions(schema: unknown, other: unknown): unknown {
    if (Array.isArray(schema))
        return schema.map((item, index) => withDescriptions(item, Array.isArray(other) ? other[index] : undefined));
    if (!isObject(schema)) return schema;
    const there = isObject(other) ? other : {};
    const described = Object.fromEntries(
        Object.entries(schema).map(([key, value]) => [key, withDescriptions(value, there[key])]),
    );
    return typeof there["description"] === "string" && !isObject(schema["description"])
        ? { ...described, description: there["description"] }
        : described;
}

const isObject = (value: unknown): value is Record<string, unknown> =>
    typeof value === "object" && value !== null && !Array.isArray(value);

export const composeSchema = withDescriptions(spec, later) as Record<string, unknown>;
