/** The downloads, put together from the browser's parts. The caller has checked that it has them. */
import { usedLanguages } from "./store-language";
import { language } from "../../ui/translation/language.svelte";
import { DrydockError } from "../../../shared/errors";
import { secureContext } from "../../../shared/browser/secure-context";
import { siteUrl, storageName } from "../../../shared/browser/site";
import { createHttpBundle } from "../../../sandbox/internet/http-bundle";
import { checkpointStem } from "../../../course/format/cluster-setup/checkpoint-stem";
import { indexesUsedBy } from "../../../course/format/requirements/uses-packages";
import { Downloads, type Tabs } from "../../offline/downloads";
import { FileStore } from "../../offline/file-store";
import { Records } from "../../offline/records";
import { SiteFiles } from "../../offline/site-files";
import type { Lessons } from "../../offline/sync";
import { readNote } from "../checkpoints/last-checkpoint";
import { PagePacks } from "../session/packs";
import type { OfflineOptions } from "./options";
import { shell } from "./shell";

const NAME = "drydock-downloads";

export function openDownloads(options: Pick<OfflineOptions, "lessons" | "openPoints">): Downloads {
    const site = siteUrl("");
    const storage = secureContext.cacheStorage!;
    const channel = new BroadcastChannel(storageName(NAME));
    const downloads = new Downloads(
        {
            files: new SiteFiles(site, (url, init) => fetch(url, init)),
            store: new FileStore(storage, site),
            records: new Records(storage, site),
            shell,
            lessons: lessonsFor(options),
            languages: usedLanguages,
            async freeBytes() {
                const { quota, usage = 0 } = (await secureContext.storageEstimate?.()) ?? {};
                return quota === undefined ? undefined : quota - usage;
            },
        },
        { exclusively, announce: () => channel.postMessage("changed") },
    );
    channel.onmessage = () => void downloads.sync();
    language.switched.listen(() => void downloads.sync());
    addEventListener("online", () => void downloads.sync());
    return downloads;
}

const exclusively: Tabs["exclusively"] = async (work, onWait, signal) => {
    const [locks, name] = [secureContext.locks!, storageName(NAME)];
    if ((await locks.query()).held?.some(lock => lock.name === name)) onWait();
    await locks.request(name, { signal }, work);
};

function lessonsFor({ lessons, openPoints }: Pick<OfflineOptions, "lessons" | "openPoints">): Lessons {
    const packs = new PagePacks(createHttpBundle(siteUrl("vm/").href), (path, init) => fetch(siteUrl(path), init));
    return {
        async needs(id, { build }) {
            const loaded = await lessons.load(id).catch((thrown: unknown) => {
                if (!(thrown instanceof DrydockError && thrown.code === "lesson.missing")) throw thrown;
            });
            if (!loaded) return undefined;
            if (build) await packs.forDownload(loaded.lesson);
            const { lesson } = loaded;
            return { images: lesson.requires.images, indexes: indexesUsedBy(lesson), prebuilt: checkpointStem(lesson) };
        },
        async checkpoints(wanted) {
            const points = await (await openPoints()).list();
            // a lesson may resume from the checkpoint of another, whose VM it shares
            const notes = wanted.map(lesson => ({ lesson, note: readNote(lesson) }));
            return points.flatMap(({ id, lesson, image }) =>
                [{ lesson }, ...notes.filter(({ note }) => [note?.from, note?.takeover?.from].includes(id))].map(
                    one => ({
                        lesson: one.lesson,
                        base: image,
                    }),
                ),
            );
        },
    };
}
