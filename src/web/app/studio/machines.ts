/** Makes the studio's machines: VMs in this tab, or the native guests of `preview --native`. */
import type { BundledImage } from "../../../authoring/lint/lint";
import { imagesIn } from "../../../authoring/lint/site-images";
import { guestTarget, type OpenTarget, type StartGuest } from "../../../authoring/solver/guest-target";
import { checkpointOwner } from "../../../course/format/cluster-setup/checkpoint-stem";
import type { Lesson } from "../../../course/format/lesson";
import type { KeptPoint } from "../../../machine/checkpoints";
import { openGuest } from "../../../machine/guest/guest";
import { parseManifest } from "../../../machine/image/manifest";
import type { Machine } from "../../../machine/machine";
import { createHttpBundle } from "../../../sandbox/internet/http-bundle";
import { memoryStorage, type HubStorage } from "../../../sandbox/internet/hub/storage/storage";
import type { Bundle, Internet } from "../../../sandbox/internet/internet";
import { abortable } from "../../../shared/async/abort";
import type { DrydockError } from "../../../shared/errors";
import { HeldFiles } from "../prefetch/held-files";
import { NativeGuest } from "../server-guest/native-guest";
import { needsOf } from "../session/machine-needs";
import { createNetwork, type PageNetwork } from "../session/network";
import { PagePacks } from "../session/packs";
import { createPageInternet } from "../session/page-internet";
import { StandInChoice } from "../session/stand-ins";
import type { Config } from "../startup/config";
import type { Opening } from "../startup/opening";

export class Machines {
    readonly network: PageNetwork;
    readonly packs: PagePacks;
    readonly #bundle: Bundle;
    /** Not the author's choice as a student: a lesson must work without it. */
    readonly #standIns = new StandInChoice({ read: () => undefined, write: () => undefined });
    readonly #native: NativeGuest | undefined;
    #lessonId = "";

    constructor(
        private readonly opening: Opening,
        readonly config: Config,
        private readonly tell: (error: DrydockError) => void,
    ) {
        const { base, nativeSecret } = opening;
        this.#bundle = createHttpBundle(base);
        this.packs = new PagePacks(
            this.#bundle,
            (path, init) => fetch(new URL(`../${path}`, base), init),
            config.imagePending,
        );
        if (nativeSecret !== undefined)
            this.#native = new NativeGuest(nativeSecret, this.#standIns, () => this.#lessonId);
        this.#native?.forgetEarlierGuest();
        this.network = this.#native?.network ?? createNetwork(this.#internet(), this.#standIns);
    }

    get areNative(): boolean {
        return this.#native !== undefined;
    }

    async images(): Promise<BundledImage[]> {
        const { preloaded } = parseManifest(await (await this.opening.fetchFile("vm/image.json")).text());
        return imagesIn(this.#bundle, preloaded);
    }

    /** Not started. */
    create(lesson: Lesson, from?: KeptPoint): Machine {
        const { createMachine, start } = this.opening;
        this.#lessonId = lesson.id;
        this.#standIns.lessonWants(lesson.requires.standIns);
        const needs = { ...needsOf(lesson), prepared: start.machines[checkpointOwner(lesson) ?? ""]?.prepared };
        return this.#native?.createMachine(needs) ?? createMachine(needs, from && { point: from.id });
    }

    openTarget(
        lesson: Lesson,
        signal: AbortSignal,
        watch = (internet: Internet): Internet => internet,
    ): Promise<OpenTarget> {
        const start: StartGuest = async options => {
            await abortable(this.packs.forVm(lesson), signal);
            this.#standIns.choose(false);
            const machine = this.create(lesson);
            // not every wait of a proof takes the signal, but each ends with its machine
            signal.addEventListener("abort", () => void machine.stop());
            try {
                const internet = this.#native ? undefined : watch(this.#internet(memoryStorage()));
                const guest = await openGuest(machine, { ...options, internet, signal });
                await machine.tuning?.loadModules(lesson.requires.images);
                return guest;
            } catch (thrown) {
                await machine.stop();
                throw thrown;
            }
        };
        return guestTarget(lesson, start, signal);
    }

    #internet(hub?: HubStorage): Internet {
        const { opening, config, tell } = this;
        return createPageInternet({
            base: opening.base,
            bundle: this.#bundle,
            held: new HeldFiles(),
            config,
            buildPack: this.packs.build,
            standIns: this.#standIns.on,
            presentId: () => this.#lessonId,
            tell,
            hub,
        });
    }
}
