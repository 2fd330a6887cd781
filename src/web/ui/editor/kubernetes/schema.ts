/** Converts a cluster's OpenAPI documents to JSON Schema for manifests. */

export type JsonSchema = Record<string, unknown>;

interface OpenApiSchema {
    $ref?: string;
    allOf?: OpenApiSchema[];
    oneOf?: OpenApiSchema[];
    type?: string;
    format?: string;
    nullable?: boolean;
    description?: string;
    enum?: unknown[];
    required?: string[];
    items?: OpenApiSchema;
    properties?: Record<string, OpenApiSchema>;
    additionalProperties?: OpenApiSchema | boolean;
    "x-kubernetes-int-or-string"?: boolean;
    "x-kubernetes-preserve-unknown-fields"?: boolean;
    "x-kubernetes-embedded-resource"?: boolean;
    "x-kubernetes-group-version-kind"?: { group: string; version: string; kind: string }[];
}

/** kubectl reads these with `apiVersion: v1`, but the API server does not describe them. */
const CLIENT_KINDS = ["Config", "List"];

/**
 * Applies to YAML documents with this `apiVersion`, by their `kind`, and accepts all others. So the schemas of several
 * API versions can be joined with `allOf`.
 */
export function manifestSchema(apiVersion: string, openApi: unknown): JsonSchema {
    const schemas = (openApi as { components?: { schemas?: Record<string, OpenApiSchema> } }).components?.schemas ?? {};
    const convert = converter(schemas);
    const kinds = Object.entries(schemas).flatMap(([name, schema]) =>
        (schema["x-kubernetes-group-version-kind"] ?? [])
            .filter(({ group, version }) => (group === "" ? version : `${group}/${version}`) === apiVersion)
            .map(({ kind }) => ({ kind, schema: convert({ $ref: name }) })),
    );
    if (kinds.length === 0) return {};
    const names = [...kinds.map(({ kind }) => kind), ...(apiVersion === "v1" ? CLIENT_KINDS : [])];
    // a group with a dot may be a custom one, which can get more kinds after its document was read
    const kind = apiVersion.includes(".") ? { examples: names } : { enum: names };
    return {
        if: has("apiVersion", apiVersion),
        then: { properties: { kind }, allOf: kinds.map(one => ({ if: has("kind", one.kind), then: one.schema })) },
    };
}

/** Not `const`: during completion, monaco-yaml lets "Service" match the constant "ServiceAccount". */
const has = (field: string, value: string): JsonSchema => ({
    type: "object",
    required: [field],
    properties: { [field]: { type: "string", pattern: `^${value.replaceAll(".", "\\.")}$` } },
});

/**
 * References are replaced by their targets, so that a field keeps its own description and completion sees its type.
 * Defaults are dropped: most are Go's zero values, and completion would insert them.
 */
function converter(schemas: Record<string, OpenApiSchema>): (schema: OpenApiSchema) => JsonSchema {
    const converted = new Map<string, JsonSchema>();

    function resolve(reference: string): JsonSchema {
        const name = reference.slice(reference.lastIndexOf("/") + 1);
        if (!converted.has(name)) {
            converted.set(name, {}); // where a type contains itself, anything is accepted
            converted.set(name, convert(schemas[name] ?? {}));
        }
        return converted.get(name)!;
    }

    function convert(schema: OpenApiSchema): JsonSchema {
        const { description, required, items, properties, additionalProperties: others } = schema;
        const reference = schema.$ref ?? schema.allOf?.[0]?.$ref;
        if (reference !== undefined) return { ...resolve(reference), ...(description && { description }) };
        const types = typesOf(schema);
        const open = schema["x-kubernetes-preserve-unknown-fields"] || schema["x-kubernetes-embedded-resource"];
        return {
            ...(description && { description }),
            ...(types.length > 0 && { type: types.length === 1 ? types[0] : types }),
            ...(schema.enum && { enum: schema.enum }),
            ...(required && { required }),
            ...(items && { items: convert(items) }),
            ...(properties && {
                properties: Object.fromEntries(Object.entries(properties).map(([key, one]) => [key, convert(one)])),
                additionalProperties: Boolean(open),
            }),
            ...(others && { additionalProperties: others === true || convert(others) }),
        };
    }

    return convert;
}

/** Empty: any type. */
function typesOf(schema: OpenApiSchema): string[] {
    const { type, format, nullable, oneOf = [] } = schema;
    // a quantity is `oneOf` string and number
    let types = type === undefined ? oneOf.flatMap(one => one.type ?? []) : [type];
    if (format === "int-or-string" || schema["x-kubernetes-int-or-string"]) types = ["integer", "string"];
    // kubectl prints a time that is not set as null
    return types.length > 0 && (nullable || format === "date-time") ? [...types, "null"] : types;
}
