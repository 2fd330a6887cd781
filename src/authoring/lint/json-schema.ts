/**
 * JSON Schemas (draft 7) of a lesson's files, made from the parser's own schemas, so that any editor completes and checks
 * them. They say what the shape of a file is; `lint` knows more: what refers to what, and which images there are.
 */
import { toJsonSchema, type ConversionConfig, type JsonSchema } from "@valibot/to-json-schema";
import * as v from "valibot";
import { checkKinds } from "../../course/checks/registry";
import { placeField } from "../../course/format/cluster-setup/cluster";
import { glossarySchema } from "../../course/format/glossary/schema";
import { remixSchema } from "../../course/format/remix/schema";
import { courseSchema } from "../../course/format/schema/course-schema";
import { checksSchema, headerSchema, partSchema } from "../../course/format/schema/schema";

const makers = {
    checks: () => checks(),
    lesson: () => titled("The front matter of lesson.md", convert(headerSchema)),
    part: () => titled("part.yaml: a part of a course", convert(partSchema)),
    course: () => titled("course.yaml: what a course says about itself", convert(courseSchema)),
    remix: () => titled("remix.yaml: the source of a remix, and its changes", convert(remixSchema)),
    glossary: () => titled("glossary.yaml: the terms of a course or a part", convert(glossarySchema)),
} satisfies Record<string, () => JsonSchema>;

export type SchemaName = keyof typeof makers;

/** In the order of the help text. */
export const schemaNames = Object.keys(makers) as SchemaName[];

export const isSchemaName = (name: string): name is SchemaName => Object.hasOwn(makers, name);

export const jsonSchemaOf = (name: SchemaName): JsonSchema => makers[name]();

const config: ConversionConfig = {
    typeMode: "input",
    errorMode: "ignore", // what JSON Schema cannot say (trimming, a check in code) is left to the linter
    overrideSchema: ({ valibotSchema, jsonSchema }) =>
        "entries" in valibotSchema
            ? { ...jsonSchema, properties: described(jsonSchema.properties, valibotSchema.entries) }
            : jsonSchema,
    overrideAction: ({ jsonSchema }) => withoutMarks(jsonSchema),
};

/**
 * { pattern: true } and { wanted: true } mark a field for the linter. JSON Schema has no "wanted", and its "pattern" is an
 * expression. undefined: there was no mark.
 */
function withoutMarks(schema: JsonSchema): JsonSchema | undefined {
    const kept = Object.entries(schema).filter(
        ([key, value]) => !["pattern", "wanted"].includes(key) || value !== true,
    );
    return kept.length < Object.keys(schema).length ? (Object.fromEntries(kept) as JsonSchema) : undefined;
}

/** The library drops a description that stands after a transformation, though it is told to the author, too. */
function described(properties: JsonSchema["properties"], entries: unknown): JsonSchema["properties"] {
    const fields = Object.entries(entries as Record<string, v.GenericSchema>).map(([name, field]) => {
        const inner = "wrapped" in field ? (field.wrapped as v.GenericSchema) : field;
        const description = v.getDescription(field) ?? v.getDescription(inner);
        return [name, { ...(properties?.[name] as JsonSchema), ...(description !== undefined && { description }) }];
    });
    return Object.fromEntries(fields) as JsonSchema["properties"];
}

const convert = (schema: v.GenericSchema): JsonSchema => toJsonSchema(schema as never, config);

const titled = (title: string, { $schema, ...schema }: JsonSchema): JsonSchema => ({ $schema, title, ...schema });

function checks(): JsonSchema {
    const file = titled("checks.yaml: the checks of a lesson's steps", convert(checksSchema));
    const step = file.additionalProperties as JsonSchema;
    const { expect, why } = step.properties as Record<"expect" | "why", JsonSchema>;
    expect.items = oneCheck();
    step.required = step.required!.filter(field => field !== "expect");
    Object.assign(step, { if: { required: ["manual"] }, else: { required: ["expect"] } });
    why.properties = Object.fromEntries(
        [...checkKinds.values()].flatMap(({ failures }) =>
            Object.entries(failures).map(([code, meaning]) => [code, { type: "string", description: meaning }]),
        ),
    );
    why.additionalProperties = false;
    return file;
}

/** One object with a property for each kind: editors complete that better than a choice of objects. */
function oneCheck(): JsonSchema {
    const { $schema: _draft, ...on } = convert(placeField);
    const kinds = [...checkKinds.values()].map(({ name, summary, schema }): [string, JsonSchema] => {
        const { $schema: _, ...fields } = convert(schema);
        for (const field of Object.values(fields.properties ?? {}))
            // the parser replaces {{vars}} before it tests a pattern, but an editor does not
            if (typeof field === "object" && field.pattern) field.pattern += String.raw`|\{\{.+\}\}`;
        return [name, { ...fields, properties: { ...fields.properties, on }, description: summary }];
    });
    return {
        type: "object",
        properties: Object.fromEntries(kinds),
        minProperties: 1,
        maxProperties: 1,
        additionalProperties: false,
    };
}
