/**
 * Points: machines as they were at one moment, with memory, devices and disk, kept where the page's other data is. A
 * point is stored as what differs from a base (image/base.ts), so it starts only on the base that it was made on.
 */

export interface PointLabel {
    /** As in the lesson's address. */
    lesson: string;
    /** The step that the student was at; "" in the playground. */
    step: string;
    /**
     * A new point replaces the earlier ones of its lesson with the same reason; of "step" only those of the same step.
     * Points that the student has named stay until they are removed.
     */
    reason: "latest" | "step" | "named";
    /** What the student calls it. */
    name?: string;
}

export interface KeptPoint extends PointLabel {
    id: string;
    /** Milliseconds since 1970. */
    at: number;
    /** The id of the base that it starts on; in a version 1 checkpoint, the id of an image. */
    image: string;
    /** Bytes that removing it would free; what other points need too is not counted. */
    bytes: number;
}

/** Why stored data cannot be used. "newer": a later version of Drydock wrote it. */
export type Unreadable = "newer" | "damaged";

/** A checkpoint that cannot be listed. Its files stay until it is removed. */
export interface SetAsidePoint {
    id: string;
    why: Unreadable;
    /** Bytes that removing it would free. */
    bytes: number;
}

export interface KeptPoints {
    /** All lessons' points, newest first. What is set aside is left out. */
    list(): Promise<KeptPoint[]>;
    setAside(): Promise<SetAsidePoint[]>;
    /** The newest of a lesson, whichever image it is of. */
    latest(lesson: string): Promise<KeptPoint | undefined>;
    /** Bytes of all points together, with what they share. */
    bytes(): Promise<number>;
    /** What the page gave to `Checkpoints.keep`. Rejects with "point.missing" or "point.damaged". */
    page(id: string): Promise<string>;
    /** Gives the point a name of the student's, so that no later point replaces it. */
    name(id: string, name: string): Promise<void>;
    /** Frees what no other point needs; also takes a point that is set aside. No error if the point is gone already. */
    remove(id: string): Promise<void>;
    /** The point as one file, for `import` in another browser with the same base. Rejects with "point.damaged". */
    export(id: string): Promise<Blob>;
    /** Rejects with "point.not-a-point", "point.newer", "point.damaged" or "point.no-room"; then nothing has changed. */
    import(file: Blob): Promise<KeptPoint>;
}
