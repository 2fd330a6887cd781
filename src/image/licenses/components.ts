/** Other people's software in an image, as the notices list it and as `sources` collects it. */

export interface Named {
    name: string;
    version: string;
}

export interface DebianComponent extends Named {
    kind: "debian";
    /** Its source package, then those that are compiled into it. Empty if only the mirror can tell. */
    sources: Named[];
}

export interface PythonComponent extends Named {
    kind: "python";
    license: string | undefined;
    /** `path`: in the image. */
    wheel: { path: string; sha256: string };
}

export interface NpmComponent extends Named {
    kind: "npm";
    license: string | undefined;
    /** As in package-lock.json; undefined leaves the check to npm. */
    integrity: string | undefined;
    /** Of its tarball in the image, if that has it. */
    path?: string;
}

export interface GoComponent extends Named {
    kind: "go";
    /** As in go.sum: "h1:…". */
    sum: string | undefined;
}

/** `name`: "group:artifact". */
export interface MavenComponent extends Named {
    kind: "maven";
}

/** Its origin is not known well enough to get its source. */
export interface OtherComponent extends Named {
    kind: "other";
    why: string;
}

export type Component =
    DebianComponent | PythonComponent | NpmComponent | GoComponent | MavenComponent | OtherComponent;

export interface Section {
    title: string;
    /** Sentences on licences, and on what Drydock changed. */
    remark?: string | undefined;
    components: Component[];
}
