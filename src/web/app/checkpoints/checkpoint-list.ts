/**
 * What the checkpoints dialog does. Going back to a checkpoint reloads the page: there is one way into a saved VM, the
 * same as after any reload.
 */
import { freeBytesIn } from "../../../shared/browser/free-storage";
import { secureContext } from "../../../shared/browser/secure-context";
import { sameBytes } from "../../../shared/bytes/same-bytes";
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import type { KeptPoint, KeptPoints, SetAsidePoint } from "../../../machine/checkpoints";
import {
    BEFORE_GOING_BACK,
    type Difference,
    type KeptMachine,
    type KeptMachines,
    type StorageSpace,
} from "../../ui/checkpoints/checkpoints";
import type { KeptLesson, MachineKeeper } from "./checkpoint-saver";
import { lastPoint, OF_DRAFT, readNote } from "./last-checkpoint";
import { readPageMemory } from "./page-memory";
import { saveNote } from "./save-note";
import { setAside } from "./set-aside";
import type { GoneBases } from "./site-image";

export interface CheckpointListOptions {
    keeper: Pick<MachineKeeper, "state" | "keep" | "ids" | "removed" | "leave">;
    points: () => Promise<KeptPoints>;
    present(): KeptLesson;
    goneBases: GoneBases;
    /** Saves what is in the editor. Rejects if some of it would be lost. */
    saveFiles(): Promise<void>;
    reload(lesson: string, step?: string): void;
}

export class CheckpointList implements KeptMachines {
    readonly state: KeptMachines["state"];
    readonly #options: CheckpointListOptions;

    constructor(options: CheckpointListOptions) {
        this.#options = options;
        this.state = options.keeper.state;
    }

    keep(name: string): Promise<void> {
        return this.#options.keeper.keep(name);
    }

    async list(): Promise<readonly KeptMachine[]> {
        const points = (await this.#points()).filter(({ lesson }) => !lesson.startsWith(OF_DRAFT));
        const gone = await this.#options.goneBases(points.map(({ image }) => image));
        return points.map(point => kept(point, gone));
    }

    async setAside(): Promise<readonly SetAsidePoint[]> {
        return (await this.#options.points()).setAside();
    }

    async difference(id: string): Promise<Difference | undefined> {
        const { lesson } = await this.#find(id);
        const { engine, workspace } = this.#options.present();
        const { state } = engine;
        if (lesson !== state.lesson.id) return undefined;
        const memory = readPageMemory(await (await this.#options.points()).page(id));
        if (!memory) return { steps: [], files: [] };
        const { passed } = memory.engine.progress;
        const steps = state.lesson.steps.filter(step => state.steps[step.id]?.kind === "passed" && !passed[step.id]);
        const { files } = memory;
        const contents = workspace.contents();
        const changed = files && [...contents].filter(([path, bytes]) => !isSame(files.get(path), bytes));
        const deleted = [...(files?.keys() ?? [])].filter(path => !contents.has(path));
        return {
            steps: steps.map(({ title }) => title),
            files: [...(changed?.map(([path]) => path) ?? []), ...deleted],
        };
    }

    async goBack(id: string): Promise<void> {
        const { keeper, points, saveFiles } = this.#options;
        const { lesson, step } = await this.#find(id);
        // the dialog has saved the open lesson; another one's latest work would be replaced by its next save
        const latest = lesson === this.#presentId ? undefined : await lastPoint(lesson, points);
        if (latest && latest.id !== id) await setAside(latest, BEFORE_GOING_BACK, points);
        const before = await keeper.ids();
        await saveFiles();
        saveNote(lesson, { from: id, before, back: true });
        this.#reload(lesson, step || undefined);
    }

    async goOn(): Promise<void> {
        await this.#options.saveFiles();
        this.#reload(this.#presentId);
    }

    async name(id: string, name: string): Promise<void> {
        await (await this.#options.points()).name(id, name);
    }

    async remove(id: string): Promise<void> {
        await (await this.#options.points()).remove(id);
        this.#options.keeper.removed(id);
    }

    async export(id: string): Promise<Blob> {
        return (await this.#options.points()).export(id);
    }

    async import(file: Blob): Promise<KeptMachine> {
        const point = await (await this.#options.points()).import(file);
        const note = readNote(point.lesson);
        // the lesson goes on where it was, until the student goes to the machine that they have brought
        if (note) saveNote(point.lesson, { ...note, before: [...note.before, point.id] });
        return kept(point, await this.#options.goneBases([point.image]));
    }

    async space(): Promise<StorageSpace> {
        const machines = await (await this.#options.points()).bytes();
        const estimate = (await secureContext.storageEstimate?.()) ?? {};
        const [used, free] = [estimate.usage, freeBytesIn(estimate)];
        return { machines, site: used === undefined || free === undefined ? undefined : { used, free } };
    }

    get #presentId(): string {
        return this.#options.present().engine.state.lesson.id;
    }

    #reload(lesson: string, step?: string): void {
        this.#options.keeper.leave();
        this.#options.reload(lesson, step);
    }

    async #points(): Promise<KeptPoint[]> {
        return (await this.#options.points()).list();
    }

    async #find(id: string): Promise<KeptPoint> {
        const point = (await this.#points()).find(one => one.id === id);
        if (!point) throw missing();
        return point;
    }
}

const kept = (point: KeptPoint, gone: ReadonlySet<string>): KeptMachine => ({
    ...point,
    older: gone.has(point.image),
});

const isSame = (one: Uint8Array | undefined, other: Uint8Array): boolean => one !== undefined && sameBytes(one, other);

const missing = () =>
    new DrydockError("point.missing", msg("This checkpoint no longer exists."), msg("Choose another one."));
