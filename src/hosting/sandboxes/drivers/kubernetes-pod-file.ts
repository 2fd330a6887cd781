/** The file of --sandbox-pod. It says where Pods run and what they reserve, and cannot weaken their isolation. */
import { readFile } from "node:fs/promises";
import { loadYaml } from "@kubernetes/client-node";
import * as v from "valibot";
import { DrydockError, messageOf } from "../../../shared/errors";

const quantity = v.pipe(
    v.union([v.string(), v.number()]),
    v.transform(String),
    v.regex(/^(\d+\.?\d*|\.\d+)(m|k|[MGT]|[KMGT]i)?$/, "Expected a quantity such as 250m or 512Mi"),
);

/** The API server checks what is inside. */
const nested = v.looseObject({});

const schema = v.partial(
    v.strictObject({
        nodeSelector: v.record(v.string(), v.string()),
        affinity: nested,
        tolerations: v.array(nested),
        topologySpreadConstraints: v.array(
            v.looseObject({ maxSkew: v.number(), topologyKey: v.string(), whenUnsatisfiable: v.string() }),
        ),
        priorityClassName: v.string(),
        schedulerName: v.string(),
        imagePullSecrets: v.array(v.strictObject({ name: v.string() })),
        requests: v.record(v.picklist(["cpu", "memory", "ephemeral-storage"]), quantity),
    }),
);

export type PodSettings = v.InferOutput<typeof schema>;

/** Rejects with "sandboxes.pod-file". */
export async function readPodFile(file: string): Promise<PodSettings> {
    try {
        const parsed = v.safeParse(schema, loadYaml(await readFile(file, "utf8")));
        if (parsed.success) return parsed.output;
        const [issue] = parsed.issues;
        const field = v.getDotPath(issue) ?? "its content";
        throw new Error(issue.expected === "never" ? `${field} cannot be set` : `${field}: ${issue.message}`);
    } catch (thrown) {
        throw new DrydockError(
            "sandboxes.pod-file",
            `Cannot use ${file} for --sandbox-pod: ${messageOf(thrown)}.`,
            `Give YAML or JSON with any of these fields: ${Object.keys(schema.entries).join(", ")}.`,
        );
    }
}
