/**
 * The composition root, as a state machine from the page load to a lesson on show. From there on, `LessonChanges` takes over.
 *
 *     loading -> choosing -> claiming -> opening -> starting -> done
 *             -> studio, or empty
 */
import "./startup/libraries";
import "../ui/theme.css";
import { mount } from "svelte";
import { t, translate } from "../../shared/i18n/translate";
import { breath } from "../../shared/async/yield";
import { DrydockError, textWithAdviceOf, translateError } from "../../shared/errors";
import { keepFocus } from "../ui/accessibility/keep-focus";
import NotDownloaded from "../ui/offline/NotDownloaded.svelte";
import { isStudioAddress } from "../ui/routes/address";
import NotHere from "../ui/status/NotHere.svelte";
import { followScreenKeyboard } from "../ui/touch/screen-keyboard";
import { allowTranslation } from "../ui/translation/page-translation";
import type { LoadedLesson } from "./courses/lessons";
import { followLanguage } from "./follow-language";
import { explainStudio, NOT_DOWNLOADED } from "./offline/not-downloaded";
import { claimLesson, type Claim } from "./page/claim-lesson";
import { Page, type Site } from "./page/page";
import { showLesson, type Entry, type LessonPage } from "./page/show-lesson";
import { startLesson } from "./page/start-lesson";
import { beginVisit } from "./page/visit";
import { chooseLesson, preloadPages } from "./startup/choose-lesson";
import { firstLesson } from "./startup/first-lesson";
import { openSite } from "./startup/open-site";
import type { Opening } from "./startup/opening";
import { followTheme } from "./theme";

type PageState =
    /** The site's courses, storage and class. */
    | { kind: "loading" }
    | { kind: "empty" }
    | { kind: "studio"; site: Site }
    /** The address names no lesson, so the start page is shown. */
    | { kind: "choosing"; site: Site }
    /** Another tab may hold the lesson. */
    | { kind: "claiming"; site: Site; asked: LoadedLesson; entry: Entry }
    | { kind: "opening"; site: Site; asked: LoadedLesson; entry: Entry; claim: Claim }
    | { kind: "starting"; site: Site; claim: Claim; shown: LessonPage }
    | { kind: "done" };

export function open(opening: Opening): void {
    const target = document.getElementById("app")!;
    allowTranslation();
    keepFocus();
    followScreenKeyboard();
    run(opening, target).catch((thrown: unknown) => {
        console.error(thrown);
        if (thrown instanceof DrydockError && thrown.code === NOT_DOWNLOADED)
            return void mount(NotDownloaded, { target, props: translateError(thrown) });
        notHere(target, t("Drydock could not start"), translate(textWithAdviceOf(thrown)));
    });
}

async function run(opening: Opening, target: HTMLElement): Promise<void> {
    const page = new Page(opening, target);
    followTheme(page.settings);
    // the studio stays English
    if (!isStudioAddress(location.hash)) await followLanguage(page.settings.kept);
    let state: PageState = { kind: "loading" };
    while (state.kind !== "done") state = await next(page, state);
}

/** Does what the state stands for, and resolves to the next one. */
async function next(page: Page, state: Exclude<PageState, { kind: "done" }>): Promise<PageState> {
    const { opening, target, settings, notices, tell } = page;
    switch (state.kind) {
        case "loading": {
            if (opening.lesson === undefined) void preloadPages();
            await breath(); // lets the evaluation of this script finish
            const site = await openSite(opening, page);
            if (!site) return { kind: "empty" };
            if (isStudioAddress(location.hash)) return { kind: "studio", site };
            if (!site.read) return { kind: "choosing", site };
            return { kind: "claiming", site, asked: site.read, entry: { step: opening.step, isChosen: false } };
        }
        case "empty":
            notHere(
                target,
                t("There is no lesson here"),
                t("The folder lessons/ holds no lesson that can be read. Run `npm run drydock -- lint` to see why."),
            );
            return { kind: "done" };
        case "studio": {
            const { openStudio } = await import("./studio/studio").catch(explainStudio);
            await openStudio({ opening, site: state.site, settings, notices, target });
            return { kind: "done" };
        }
        case "choosing": {
            const { site } = state;
            const { lesson, step } = await chooseLesson(target, site.outside, settings, site.context);
            const asked = await firstLesson(site.lessons, { lesson, content: undefined }, opening.start.first, tell);
            return { kind: "claiming", site, asked, entry: { step, isChosen: true } };
        }
        case "claiming":
            return { ...state, kind: "opening", claim: await claimLesson(page, state.site, state.asked.lesson) };
        case "opening": {
            const { site, asked, entry, claim } = state;
            const visit = await beginVisit(page, site, asked);
            return { kind: "starting", site, claim, shown: await showLesson(page, site, claim, visit, entry) };
        }
        case "starting":
            await startLesson(page, state.site, state.claim, state.shown);
            return { kind: "done" };
    }
}

const notHere = (target: HTMLElement, title: string, advice: string): void =>
    void mount(NotHere, { target, props: { title, advice } });
