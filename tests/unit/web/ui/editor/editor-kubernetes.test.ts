import { Ajv } from "ajv";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { apiVersionsIn } from "../../../../../src/web/ui/editor/kubernetes/api-versions";
import { ClusterSchemas } from "../../../../../src/web/ui/editor/kubernetes/cluster-schemas";
import { manifestSchema } from "../../../../../src/web/ui/editor/kubernetes/schema";

const to = (name: string) => ({ allOf: [{ $ref: `#/components/schemas/${name}` }], default: {} });
const kindOf = (group: string, kind: string, spec: object) => ({
    type: "object",
    properties: { apiVersion: { type: "string" }, kind: { type: "string" }, spec },
    "x-kubernetes-group-version-kind": [{ group, version: "v1", kind }],
});
const openApi = {
    components: {
        schemas: {
            Service: kindOf("", "Service", to("Spec")),
            ServiceAccount: kindOf("", "ServiceAccount", { type: "string" }),
            Widget: kindOf("example.com", "Widget", {
                type: "object",
                properties: { size: { "x-kubernetes-int-or-string": true } },
                "x-kubernetes-preserve-unknown-fields": true,
            }),
            Spec: {
                type: "object",
                properties: {
                    ports: { type: "array", items: to("Port") },
                    limits: { type: "object", additionalProperties: { $ref: "#/components/schemas/Quantity" } },
                    created: { type: "string", format: "date-time" },
                    type: { type: "string", enum: ["ClusterIP", "NodePort"] },
                    nested: to("Spec"),
                },
            },
            Port: {
                type: "object",
                required: ["port"],
                properties: {
                    port: { type: "integer", format: "int32", default: 0 },
                    targetPort: { ...to("IntOrString"), description: "The Pod's port." },
                },
            },
            IntOrString: { description: "Either.", type: "string", format: "int-or-string" },
            Quantity: { oneOf: [{ type: "string" }, { type: "number" }] },
        },
    },
};

describe("the schema for manifests", () => {
    const schema = { allOf: ["v1", "example.com/v1"].map(apiVersion => manifestSchema(apiVersion, openApi)) };
    const valid = new Ajv({ strict: false }).compile(schema);
    const service = (spec: object) => ({ apiVersion: "v1", kind: "Service", spec });
    const widget = (spec: object) => ({ apiVersion: "example.com/v1", kind: "Widget", spec });

    test.each<[string, unknown]>([
        [
            "a port by number or name",
            service({
                ports: [
                    { port: 80, targetPort: 80 },
                    { port: 1, targetPort: "a" },
                ],
            }),
        ],
        ["quantities as numbers or text", service({ limits: { cpu: 0.5, memory: "64Mi", pods: 1 } })],
        ["a time that is null", service({ created: null })],
        ["a type that contains itself", service({ nested: { nested: {} } })],
        ["a kind whose name starts with another's", { apiVersion: "v1", kind: "ServiceAccount", spec: "a" }],
        ["unknown fields that the resource preserves", widget({ size: 1, other: true })],
        ["a custom kind that is newer than the document", { apiVersion: "example.com/v1", kind: "Gadget" }],
        ["a kubeconfig", { apiVersion: "v1", kind: "Config", clusters: [] }],
        ["another API version", { apiVersion: "serving.dev/v1", kind: "Service", other: 1 }],
        ["an empty document", null],
    ])("accepts %s", (_, manifest) => {
        expect(valid(manifest)).toBe(true);
    });

    test.each<[string, unknown]>([
        ["an unknown field", service({ ports: [{ port: 80, targetport: 80 }] })],
        ["a missing field", service({ ports: [{}] })],
        ["text for a number", service({ ports: [{ port: "80" }] })],
        ["a list for a quantity", service({ limits: { cpu: [] } })],
        ["a fraction for an int-or-string", widget({ size: 1.5 })],
        ["an unknown value", service({ type: "Nodeport" })],
        ["a kind of another API version", { apiVersion: "v1", kind: "Widget" }],
    ])("flags %s", (_, manifest) => {
        expect(valid(manifest)).toBe(false);
    });

    test("has each field's own description, and no defaults", () => {
        expect(JSON.stringify(schema)).toContain("The Pod's port.");
        expect(JSON.stringify(schema)).not.toContain('"default"');
    });
});

test("API versions are found in the documents that have a kind", () => {
    const documents = [
        "kind: Deployment\r\napiVersion: 'apps/v1' # comment\r\nspec: [",
        "apiVersion: v1\nkind:",
        "apiVersion: v1\nkind: Pod",
        "apiVersion: v2\nname: chart",
        "kind: Thing\nowner:\n  apiVersion: batch/v1",
    ];
    expect(apiVersionsIn(documents.join("\n---\n"))).toEqual(["apps/v1", "v1"]);
});

describe("a cluster's schema", () => {
    beforeEach(() => void vi.useFakeTimers());
    afterEach(() => void vi.useRealTimers());

    /** Asks again on each change, as the editor does. */
    function editor(read: () => Promise<unknown>) {
        const source = { openApi: vi.fn(read) };
        const schemas: ClusterSchemas = new ClusterSchemas(() => void get());
        const get = () => schemas.get("v1", source);
        return { get, asked: source.openApi };
    }

    test("is absent until the cluster responds, and is then kept", async () => {
        let up = false;
        const { get, asked } = editor(() => (up ? Promise.resolve(openApi) : Promise.reject(new Error("refused"))));
        get();
        await vi.advanceTimersByTimeAsync(1_000);
        expect(get()).toBeUndefined();
        expect(asked).toHaveBeenCalledTimes(1);
        up = true;
        await vi.advanceTimersByTimeAsync(60_000);
        expect(get()).toEqual(manifestSchema("v1", openApi));
        expect(asked).toHaveBeenCalledTimes(2);
    });

    test("that does not exist is requested again only after an edit", async () => {
        const { get, asked } = editor(() => Promise.resolve(undefined));
        get();
        await vi.advanceTimersByTimeAsync(60_000);
        expect(asked).toHaveBeenCalledTimes(1);
        get();
        expect(asked).toHaveBeenCalledTimes(2);
    });
});
