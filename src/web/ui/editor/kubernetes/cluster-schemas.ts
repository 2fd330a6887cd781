import type { Lab } from "../../../../sandbox/inspector/inspector";
import { manifestSchema, type JsonSchema } from "./schema";

export type SchemaSource = Pick<Lab, "openApi">;

/** Before a document that could not be read is requested again. */
const PAUSE_MILLISECONDS = 10_000;

/** The schemas of the API versions that open manifests name. Each is fetched once. */
export class ClusterSchemas {
    readonly #loaded = new Map<string, JsonSchema>();
    /** Being fetched, or in the pause after a failure. */
    readonly #busy = new Set<string>();

    /** `onChange`: `get` may now return something else, or try again. */
    constructor(private readonly onChange: () => void) {}

    /** undefined while there is none; the file is then checked only as YAML. */
    get(apiVersion: string, source: SchemaSource): JsonSchema | undefined {
        const schema = this.#loaded.get(apiVersion);
        if (!schema && !this.#busy.has(apiVersion)) void this.#load(apiVersion, source);
        return schema;
    }

    async #load(apiVersion: string, source: SchemaSource): Promise<void> {
        this.#busy.add(apiVersion);
        const release = () => this.#busy.delete(apiVersion);
        try {
            const openApi = await source.openApi(apiVersion);
            // a typo, or a custom resource that is not installed yet: a later edit asks again
            if (openApi === undefined) return void setTimeout(release, PAUSE_MILLISECONDS);
            this.#loaded.set(apiVersion, manifestSchema(apiVersion, openApi));
        } catch {
            // usual while the cluster starts, so it is not reported
            await new Promise(resolve => setTimeout(resolve, PAUSE_MILLISECONDS));
        }
        release();
        this.onChange();
    }
}
