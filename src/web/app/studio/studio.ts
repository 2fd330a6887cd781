/** The studio's composition root. Its chunks are named studio-*, by which offline use leaves them out for students. */
import { mount } from "svelte";
import { diskFolder } from "../../../authoring/studio/drafts/disk-folder";
import { DraftCopies } from "../../../authoring/studio/drafts/draft-copies";
import { Draft } from "../../../authoring/studio/drafts/draft";
import { copyLesson } from "../../../authoring/studio/drafts/import-course";
import { aboutCourse } from "../../../authoring/studio/lessons/outline";
import { SiteSource } from "../../../authoring/studio/remix/site-source";
import type { LoadFile } from "../../../course/format/packaging/published-files";
import { playground } from "../../../course/format/playground/playground";
import { profileName } from "../../../shared/browser/profile";
import { secureContext } from "../../../shared/browser/secure-context";
import { sitePath } from "../../../shared/browser/site";
import { DrydockError } from "../../../shared/errors";
import { SavedDrafts, type DraftRecord } from "../../../shared/storage/saved-drafts";
import { studioMark } from "../../offline/cache-names";
import { explain } from "../../ui/common/explain";
import type { Notices } from "../../ui/common/notices.svelte";
import type { Settings } from "../../ui/common/settings.svelte";
import { offlineContext } from "../../ui/offline/context";
import { STUDIO_ADDRESS } from "../../ui/routes/address";
import Home from "../../ui/studio/home/Home.svelte";
import { Library, mayUse } from "../../ui/studio/home/library";
import StudioPage from "../../ui/studio/StudioPage.svelte";
import { Studio } from "../../ui/studio/studio.svelte";
import { explainLesson } from "../offline/not-downloaded";
import { shell } from "../offline/shell";
import type { openSite } from "../startup/open-site";
import type { Opening } from "../startup/opening";
import { AuthorMachine } from "./author-machine";
import { DraftCheckpoints } from "./draft-checkpoints";
import { Machines } from "./machines";
import { openDraftLesson, PageBench } from "./page-bench";
import { pictureOf } from "./pictures";

interface StudioParts {
    opening: Opening;
    site: NonNullable<Awaited<ReturnType<typeof openSite>>>;
    settings: Settings;
    notices: Notices;
    target: HTMLElement;
}

export async function openStudio(parts: StudioParts): Promise<void> {
    storeForOfflineUse().catch((thrown: unknown) => console.warn("The studio is not stored for offline use.", thrown));
    const saved = new SavedDrafts();
    const asked = new URLSearchParams(location.hash.split("?")[1]);
    if (!asked.has("draft")) return showHome(parts, saved);
    try {
        const record = (await saved.list()).find(({ id }) => id === asked.get("draft"));
        if (!record)
            throw new DrydockError(
                "draft.missing",
                "This browser does not have that draft.",
                "A draft stays where it was written. Download its folder there, and open it here.",
            );
        // the browser asks for permission only after a click
        if (record.folder && !(await mayUse(record.folder))) return showHome(parts, saved);
        await showDraft(parts, saved, record, asked.get("lesson"));
    } catch (thrown) {
        if (!(thrown instanceof DrydockError)) throw thrown;
        showHome(parts, saved, `${thrown.message} ${thrown.advice}`);
    }
}

function siteFiles({ opening, site }: Pick<StudioParts, "opening" | "site">): LoadFile {
    const fetchFile = site.opened.fetchFrom(opening.fetchFile);
    return async (path: string): Promise<Response> => {
        const response = await explainLesson(fetchFile(path));
        if (response.ok) return response;
        throw new DrydockError(
            "lesson.unreachable",
            `${path} could not be loaded.`,
            "Check the connection to the server, then try again.",
        );
    };
}

function showHome({ opening, site, settings, target }: StudioParts, saved: SavedDrafts, problem?: string): void {
    history.replaceState(null, "", STUDIO_ADDRESS);
    const load = siteFiles({ opening, site });
    const library = new Library(saved, {
        copy: id => copyLesson(id, load),
        cleanUp: async id => {
            await new DraftCheckpoints(id, opening.openPoints).keepOnly([]);
            await new DraftCopies(site.storage.workspace, id).clear();
        },
    });
    mount(Home, {
        target,
        context: offlineContext(site.offline.show),
        props: { library, list: site.outside.list, settings, problem },
    });
}

async function showDraft(
    { opening, site, settings, notices, target }: StudioParts,
    saved: SavedDrafts,
    record: DraftRecord,
    folder: string | null,
): Promise<void> {
    const tell = (thrown: unknown): void => explain(notices, thrown);
    const draft = new Draft(record.folder ? diskFolder(record.folder) : saved.filesOf(record.id));
    await draft.refresh();
    const tabs = new BroadcastChannel(profileName(`drydock-draft-${record.id}`));
    const refresh = (): void => void draft.refresh().catch(tell);
    tabs.onmessage = refresh;
    addEventListener("focus", refresh); // after git, or another editor
    draft.saved.listen(() => {
        tabs.postMessage("saved");
        saved.touch(record.id, aboutCourse(draft.files.state)?.title).catch(tell);
    });
    // without it, the browser may delete drafts when the disk is nearly full
    if (!record.folder) void secureContext.persistStorage?.();

    const machines = new Machines(opening, site.config, tell);
    const bench = new PageBench(machines, await openDraftLesson({ ...playground, id: "draft" }), {
        notices,
        settings,
        picture: (_lesson, name) => pictureOf(studio.course.remix.readable, studio.course.folder, name),
        navigate: id => studio.openLesson(id),
    });
    const images = await machines.images().catch((thrown: unknown) => {
        console.warn("The linter does not know this site's images.", thrown);
        return [];
    });
    const machine = new AuthorMachine(bench, new DraftCheckpoints(record.id, opening.openPoints));
    const copies = new DraftCopies(site.storage.workspace, record.id);
    await copies.load().catch(tell);
    const studio: Studio = new Studio({
        record,
        draft,
        copies,
        saved,
        bench,
        machine,
        images,
        source: new SiteSource(siteFiles({ opening, site })),
        playgrounds: site.config.playgrounds,
    });
    await studio.open(folder);
    mount(StudioPage, {
        target,
        context: offlineContext(site.offline.show),
        props: { studio, packs: machines.packs.awaited },
    });
    await studio.code.load();
    await bench.workbench.code.load();
}

async function storeForOfflineUse(): Promise<void> {
    await secureContext.cacheStorage?.open(studioMark(sitePath()));
    const entry = document.querySelector<HTMLScriptElement>("script[type=module][src]");
    if (entry && secureContext.serviceWorker?.controller) await shell.install(entry.src);
}
