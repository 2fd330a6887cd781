/** Pinned wheels, npm packages and jars, as they appear in the lock files. */
import * as v from "valibot";

export const wheel = v.object({ filename: v.string(), sha256: v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/)) });

/** `integrity`: as in package-lock.json, "sha512-...". */
export const npmPackage = v.object({
    name: v.string(),
    version: v.string(),
    integrity: v.pipe(v.string(), v.startsWith("sha512-")),
    /** Of an optional package that the guest cannot run. It is listed for the sake of lockfiles, but not fetched. */
    otherPlatform: v.optional(v.object({ os: v.optional(v.array(v.string())), cpu: v.optional(v.array(v.string())) })),
});

export const pipWishes = v.object({
    /** Requirements. Each group is resolved by itself, so groups may have different versions of a package. */
    groups: v.array(v.array(v.string())),
    /** Releases without a wheel for the guest, which pip builds. What they depend on must be in a group or in the core. */
    sources: v.array(v.pipe(v.string(), v.regex(/^[a-z0-9-]+==[\d.]+$/))),
});

export const pipPins = v.object({
    wheels: v.array(wheel),
    sources: v.array(wheel),
    /** SHA-256 by file name: what other computers install in place of the guest's wheel. Listed for lockfiles, not fetched. */
    otherPlatforms: v.optional(v.record(v.string(), wheel.entries.sha256)),
});

const coordinates = v.pipe(v.string(), v.regex(/^[\w.-]+(:[\w.*-]+){1,3}$/));

export const jarWishes = v.object({
    /** "group:artifact:version" */
    artifacts: v.array(coordinates),
    /** Dependencies to leave out: "group:artifact", or "group:*". */
    without: v.array(coordinates),
});

/** SHA-256 by "group:artifact:version", with ":classifier" if there is one. */
export const jarPins = v.record(coordinates, wheel.entries.sha256);

export type JarWishes = v.InferOutput<typeof jarWishes>;
export type JarPins = v.InferOutput<typeof jarPins>;
export type PipWishes = v.InferOutput<typeof pipWishes>;
export type PipPins = v.InferOutput<typeof pipPins>;
export type PinnedWheel = v.InferOutput<typeof wheel>;
export type PinnedNpmPackage = v.InferOutput<typeof npmPackage>;

/** A package's record in its channel's repodata.json, with `fn` for its file and `subdir` for its platform. */
export const condaPackage = v.object({
    name: v.string(),
    version: v.string(),
    build: v.string(),
    build_number: v.number(),
    depends: v.array(v.string()),
    constrains: v.array(v.string()),
    license: v.string(),
    size: v.number(),
    md5: v.string(),
    sha256: wheel.entries.sha256,
    subdir: v.picklist(["linux-64", "noarch"]),
    fn: v.pipe(v.string(), v.regex(/^\w[\w.+!-]*$/)),
});

export type CondaPackage = v.InferOutput<typeof condaPackage>;
