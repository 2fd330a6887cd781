/** The precompiled code of one machine. Code that cannot be loaded only costs time, so nothing here rejects. */
import * as v from "valibot";
import type { PrecompiledCode } from "../../image/image";
import { ImageLoader } from "../../image/loader";
import { precompiled } from "../../image/manifest";
import { PageHasher } from "../checkpoints/page-hasher";
import type { V86Cpu } from "../v86";
import { codeSources } from "./code-files";
import { Installer, type CodeSource } from "./installer";
import { OWN_CODE_INDEX, ownCodeFolder } from "../../image/own-code";

export class MachineCode {
    #installer: Installer | undefined;
    /** Sources are added in the order in which they were asked for. */
    #adding = Promise.resolve();

    constructor(
        private readonly cpu: V86Cpu,
        private readonly loader: ImageLoader,
        /** Until it is asked for. */
        private base: PrecompiledCode | undefined,
    ) {}

    /** How many physical pages run precompiled code. */
    get pages(): number {
        return this.#installer?.pages ?? 0;
    }

    async useBase(): Promise<void> {
        const { base } = this;
        this.base = undefined;
        if (base) await this.#add(() => codeSources(this.loader, base));
    }

    /** `checkpoint`: the lesson's prebuilt one, also if the machine has resumed from a student's. */
    async useOwn(checkpoint: string | undefined): Promise<void> {
        const folder = checkpoint && ownCodeFolder(checkpoint);
        if (!folder) return;
        const loader = new ImageLoader(new URL(folder, this.loader.base).href, this.loader.fetchFile);
        await this.#add(async () => {
            const index: unknown = await new Response(await loader.open(OWN_CODE_INDEX, "no-cache")).json();
            return codeSources(loader, v.parse(precompiled, index));
        });
    }

    #add(load: () => Promise<CodeSource[]>): Promise<void> {
        return (this.#adding = this.#adding.then(async () => {
            try {
                const sources = await load();
                if (this.#installer) this.#installer.add(sources);
                else this.#installer = new Installer(this.cpu, await PageHasher.create(), sources);
            } catch (thrown) {
                console.warn("The list of precompiled code could not be loaded: commands take longer.", thrown);
            }
        }));
    }
}
