import { expect, test } from "vitest";
import { composeSchema, withDescriptions } from "../../../../../src/web/ui/editor/compose/schema";
import spec from "../../../../../src/web/ui/editor/compose/spec/compose-spec-2.4.8.json";

/** Without descriptions; a field may be called "description", so only texts count. */
const bare = (value: unknown): unknown =>
    JSON.parse(
        JSON.stringify(value, (key, inner: unknown) =>
            key === "description" && typeof inner === "string" ? undefined : inner,
        ),
    );

test("the schema is the engine's, with descriptions of a later one", () => {
    expect(bare(composeSchema)).toEqual(bare(spec));
    const { definitions } = composeSchema as { definitions: { service: { properties: Record<string, object> } } };
    const fields = Object.entries(definitions.service.properties);
    const described = fields.filter(([, field]) => "description" in field || "$ref" in field);
    expect(described.length / fields.length).toBeGreaterThan(0.95);
});

test("descriptions go only where both have the same place", () => {
    const older = { a: { type: "string" }, b: [{ c: {} }], description: { type: "string" } };
    const newer = { a: { description: "A" }, b: [{ c: { description: "C" } }, {}], d: { description: "D" } };
    expect(withDescriptions(older, newer)).toEqual({
        a: { type: "string", description: "A" },
        b: [{ c: { description: "C" } }],
        description: { type: "string" },
    });
});
