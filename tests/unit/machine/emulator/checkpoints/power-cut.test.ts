/** A save that ends after any of its operations on the browser's private files, and what a power cut leaves of those. */
import { expect, test } from "vitest";
import type { Bytes } from "../../../../../src/shared/bytes/bytes";
import { deferred } from "../../../../../src/shared/async/deferred";
import { oneAtATime } from "../../../../../src/shared/async/exclusively";
import { PrivateFiles } from "../../../../../src/machine/emulator/checkpoints/browser-files";
import type { PointDraft } from "../../../../../src/machine/emulator/checkpoints/draft";
import { PointStore } from "../../../../../src/machine/emulator/checkpoints/checkpoint-store";
import { randomNumbers } from "../fake-image";
import { FakeGuest } from "./fake-guest";

type Content = Bytes | undefined;

/**
 * What reaches the disk of all that was not flushed. Killing the browser costs nothing of it. After a power cut, one
 * change may be there and an earlier one not.
 */
const survivors = {
    everything: (_safe: Content, seen: Content) => seen,
    nothing: (safe: Content) => safe,
    "only what was removed": (safe: Content, seen: Content) => seen && safe,
    "names without their content": (safe: Content, seen: Content) => safe ?? (seen && new Uint8Array()),
};

/** The part of the browser's private files that points use. It ends in front of its operation number `end`. */
class EndingFolder {
    /** As programs see it. */
    readonly #seen: Map<string, Bytes>;
    /** As it is on the disk for certain. */
    readonly #safe: Map<string, Bytes>;
    operations = 0;
    readonly #over = deferred<undefined>();

    constructor(
        files: ReadonlyMap<string, Bytes> = new Map(),
        private readonly end = Number.POSITIVE_INFINITY,
    ) {
        this.#seen = new Map(files);
        this.#safe = new Map(files);
    }

    /** Resolves when it has ended. */
    get over(): Promise<undefined> {
        return this.#over.promise;
    }

    left(survives: (safe: Content, seen: Content) => Content): Map<string, Bytes> {
        const names = new Set([...this.#seen.keys(), ...this.#safe.keys()]);
        const left = [...names].map(name => [name, survives(this.#safe.get(name), this.#seen.get(name))] as const);
        return new Map(left.filter((entry): entry is [string, Bytes] => entry[1] !== undefined));
    }

    #do(work: () => void): Promise<void> {
        if (this.operations >= this.end) {
            this.#over.resolve(undefined);
            return new Promise<never>(() => undefined);
        }
        this.operations++;
        work();
        return Promise.resolve();
    }

    async getFileHandle(name: string, { create = false } = {}) {
        if (!this.#seen.has(name)) {
            if (!create) throw new DOMException(`${name} is not there`, "NotFoundError");
            await this.#do(() => this.#seen.set(name, new Uint8Array()));
        }
        return this.#handle(name);
    }

    #handle(name: string) {
        return {
            kind: "file",
            name,
            getFile: async () => new File([this.#seen.get(name)!], name),
            createWritable: async () => {
                let written: Bytes = new Uint8Array();
                return {
                    write: async (bytes: Bytes) => void (written = bytes.slice()),
                    close: () => this.#do(() => this.#seen.set(name, written)),
                };
            },
            createSyncAccessHandle: async () => {
                await this.#do(() => this.#safe.set(name, this.#seen.get(name)!));
                return { flush: () => undefined, close: () => undefined };
            },
        };
    }

    async removeEntry(name: string): Promise<void> {
        if (!this.#seen.has(name)) throw new DOMException(`${name} is not there`, "NotFoundError");
        await this.#do(() => this.#seen.delete(name));
    }

    async *values() {
        for (const name of this.#seen.keys()) yield this.#handle(name);
    }
}

const storeIn = (folder: EndingFolder) =>
    new PointStore(new PrivateFiles(folder as unknown as FileSystemDirectoryHandle, oneAtATime()));

test.each(Object.entries(survivors))(
    "a save cut off after any operation costs no finished one, if there survives: %s",
    async (_, survives) => {
        const folder = new EndingFolder();
        const random = randomNumbers(11);
        let draft: PointDraft | undefined;
        const store = storeIn(folder);
        const guest = await FakeGuest.start({
            open: id => store.open(id),
            write: next => store.write((draft = next)),
            writePack: pack => store.writePack(pack),
            writeDiskPages: async () => undefined,
        });
        const keep = async (reason: "step" | "latest") => {
            await guest.work(random);
            return (await guest.keep({ reason })).id;
        };
        const step = await keep("step");
        const latest = await keep("latest");
        const before = folder.left(survivors.everything);
        await keep("latest");

        let ends = 0;
        for (let finished = false; !finished; ends++) {
            const ending = new EndingFolder(before, ends);
            const written = await Promise.race([storeIn(ending).write(draft!), ending.over]);
            finished = written !== undefined;
            const after = storeIn(new EndingFolder(ending.left(survives)));
            const points = (await after.list()).map(({ id }) => id);
            expect(points).toContain(step);
            if (written) expect(points[0]).toBe(written.point.id);
            else expect(points.includes(latest) || points[0] !== step).toBe(true);
            for (const id of points) await after.export(id); // rejects if any of the point's files is damaged
        }
        expect(ends).toBeGreaterThan(15);
    },
    60_000,
);
