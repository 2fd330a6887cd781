/** What the bundle says about its Go modules: `internet/go/index.json`, written when the VM image is built. */
import * as v from "valibot";
import { msg } from "../../../shared/i18n/message";
import { readIndex } from "../bundle-index";
import type { Bundle } from "../internet";

export const GO_FOLDER = "internet/go/";

const moduleSchema = v.object({
    /** Versions that can be downloaded, lowest first. */
    versions: v.array(v.string()),
    /** Versions of which only go.mod is here: `go` reads it when it chooses versions, and downloads no more of them. */
    named: v.array(v.string()),
});

const indexSchema = v.object({ modules: v.record(v.string(), moduleSchema) });

export type GoModule = v.InferOutput<typeof moduleSchema>;

/** Modules by path ("github.com/gorilla/mux"). */
export type GoIndex = ReadonlyMap<string, GoModule>;

/** Rejects with "internet.damaged" if the index is not in the form that the image build writes. */
export async function readGoIndex(bundle: Bundle, signal?: AbortSignal): Promise<GoIndex> {
    const { modules } = await readIndex(bundle, `${GO_FOLDER}index.json`, indexSchema, msg("Go modules"), signal);
    return new Map(Object.entries(modules));
}

/** A path as Go writes it in addresses and file names: "github.com/BurntSushi" is "github.com/!burnt!sushi". */
export const escapedPath = (path: string): string => path.replace(/[A-Z]/g, letter => `!${letter.toLowerCase()}`);

/** The path that Go wrote as `escaped`. */
export const unescapedPath = (escaped: string): string =>
    escaped.replace(/!([a-z])/g, (_, letter: string) => letter.toUpperCase());
