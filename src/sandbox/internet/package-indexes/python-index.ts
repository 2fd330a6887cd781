/** What the bundle says about its Python packages: `internet/python/index.json`, written when the VM image is built. */
import * as v from "valibot";
import { msg } from "../../../shared/i18n/message";
import { readIndex } from "../bundle-index";
import type { Bundle } from "../internet";

export const PYTHON_FOLDER = "internet/python/";
/** The pack `pip`, which has an index of the same form. */
export const PIP_FOLDER = "internet/pip/";

const sha256 = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));

const fileSchema = v.object({
    /** Name of the wheel or source archive, and of its file in the bundle's folder. */
    filename: v.pipe(v.string(), v.regex(/^[\w.+!-]+$/)),
    sha256,
    bytes: v.number(),
    requiresPython: v.optional(v.string()),
    /**
     * sha256 of `<filename>.metadata`, the wheel's METADATA file beside it: it lets pip resolve dependencies without
     * the wheel (PEP 658).
     */
    metadataSha256: v.optional(sha256),
});

const indexSchema = v.object({ packages: v.record(v.string(), v.array(fileSchema)) });

export type PythonFile = v.InferOutput<typeof fileSchema>;

/** Files by normalised name. */
export type PythonIndex = ReadonlyMap<string, readonly PythonFile[]>;

/** PEP 503: `Flask_RESTful` and `flask-restful` are one package. */
export const normalizedName = (name: string): string => name.toLowerCase().replace(/[-_.]+/g, "-");

/** Rejects with "internet.damaged" if the index is not in the form that the image build writes. */
export async function readPythonIndex(bundle: Bundle, folder = PYTHON_FOLDER): Promise<PythonIndex> {
    const { packages } = await readIndex(bundle, `${folder}index.json`, indexSchema, msg("Python packages"));
    return new Map(Object.entries(packages).map(([name, files]) => [normalizedName(name), files]));
}

const leftOutSchema = v.object({ leftOut: v.optional(v.array(v.string()), []) });

/** Normalised names of the packages that a site was written without. Rejects as `readPythonIndex` does. */
export const readLeftOutPython = async (bundle: Bundle): Promise<string[]> =>
    (await readIndex(bundle, `${PYTHON_FOLDER}index.json`, leftOutSchema, msg("Python packages"))).leftOut;

const otherPlatformsSchema = v.object({ otherPlatforms: v.optional(v.record(v.string(), sha256), {}) });

/** Hashes by file name of what other computers install. Rejects as `readPythonIndex` does. */
export const readOtherPlatforms = async (bundle: Bundle): Promise<Record<string, string>> =>
    (await readIndex(bundle, `${PIP_FOLDER}index.json`, otherPlatformsSchema, msg("Python packages"))).otherPlatforms;

/** Name and version. Only in a source archive may the name have hyphens. */
const partsOf = (filename: string): string[] =>
    (/^([^-]+)-([^-]+)-.+\.whl$/.exec(filename) ?? /^(.+)-([^-]+)\.(?:tar\.gz|zip)$/.exec(filename))?.slice(1) ?? [];

/** The version in a wheel's or source archive's file name, for lists that people read. */
export const versionOf = (filename: string): string => partsOf(filename)[1] ?? "?";

/** The normalised name in such a file name; empty for any other. */
export const projectOfFile = (filename: string): string => normalizedName(partsOf(filename)[0] ?? "");
