/** The page of a browser that cannot run the VM: it says why, and shows the lessons' text. */
import "../../ui/theme.css";
import { mount } from "svelte";
import { lessonTranslations } from "../../ui/translation/lesson-translations.svelte";
import { siteStorage, siteUrl } from "../../../shared/browser/site";
import { picturePath } from "../../../course/format/lesson-address";
import { KeptValues } from "../../../shared/storage/saved-values";
import { Settings } from "../../ui/common/settings.svelte";
import Reader from "../../ui/unsupported-browser/Reader.svelte";
import type { Library } from "../../ui/unsupported-browser/library";
import { readConfig } from "./config";
import { Lessons, type FetchFile } from "../courses/lessons";
import { studentSeed } from "../lesson/student";
import { allowTranslation } from "../../ui/translation/page-translation";
import { followLanguage } from "../follow-language";
import { followTheme } from "../theme";

export interface Reading {
    /** As `missingFeatures` names them. */
    missing: readonly string[];
    /** The site has a course of its own. */
    own: boolean;
    /** The server's config.json, already requested. */
    config: Promise<Response>;
    fetchFile: FetchFile;
}

export async function read({ missing, own, config, fetchFile }: Reading): Promise<void> {
    const kept = new KeptValues(
        () => siteStorage(),
        error => console.warn(error),
    );
    followTheme(new Settings(kept));
    await followLanguage(kept);
    allowTranslation();
    lessonTranslations.loadFrom(fetchFile);
    const lessons = new Lessons(studentSeed(kept), fetchFile);
    const configured = readConfig(config);
    const library: Library = {
        async courses() {
            const ids = [...(own ? [undefined] : []), ...(await configured).courses];
            return Promise.all(ids.map(id => lessons.loadShownIndex(id)));
        },
        lesson: id => lessons.load(id),
        picture: (id, path) => siteUrl(picturePath(id, path)).href,
    };
    mount(Reader, { target: document.getElementById("app")!, props: { missing, library } });
}
