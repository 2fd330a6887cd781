/** Finds the manifests among the open YAML files, also while they are edited, and the schema for them. */
import type * as Monaco from "monaco-editor/editor/editor.api";
import { onPause } from "../problems";
import { apiVersionsIn } from "./api-versions";
import { ClusterSchemas, type SchemaSource } from "./cluster-schemas";
import type { JsonSchema } from "./schema";

type Model = Monaco.editor.ITextModel;

export interface ManifestSchema {
    /** The files that it applies to. */
    models: Model[];
    /** Those that it covers, sorted. */
    apiVersions: string[];
    schema: JsonSchema;
}

export class Manifests {
    readonly #schemas: ClusterSchemas;
    /** Models whose changes are followed. */
    readonly #known = new WeakSet<Model>();

    /** `onChange`: `schemaFor` may now return something else. */
    constructor(private readonly onChange: () => void) {
        this.#schemas = new ClusterSchemas(onChange);
    }

    /** undefined if no file is a manifest whose schema has arrived. */
    schemaFor(candidates: readonly Model[], source: SchemaSource): ManifestSchema | undefined {
        const parts = new Map<string, JsonSchema>();
        const models = new Set<Model>();
        for (const model of candidates) {
            if (model.isDisposed()) continue;
            if (!this.#known.has(model)) onPause(model, this.onChange);
            this.#known.add(model);
            for (const apiVersion of apiVersionsIn(model.getValue())) {
                const part = this.#schemas.get(apiVersion, source);
                if (!part) continue;
                parts.set(apiVersion, part);
                models.add(model);
            }
        }
        if (models.size === 0) return undefined;
        return { models: [...models], apiVersions: [...parts.keys()].sort(), schema: { allOf: [...parts.values()] } };
    }
}
