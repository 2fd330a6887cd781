/** Opens the tab in which the browser's own Node.js runs a command of the lesson, if the student agrees. */
import { DrydockError } from "../../../shared/errors";
import type { Stop } from "../../../shared/async/lifetime";
import { secureContext } from "../../../shared/browser/secure-context";
import { siteUrl } from "../../../shared/browser/site";
import { msg } from "../../../shared/i18n/message";
import { t } from "../../../shared/i18n/translate";
import { offerErrand } from "../../../sandbox/webcontainer/run-request";
import { treeOf } from "../../../course/format/file-tree";
import { explain } from "../common/explain";
import type { Notices } from "../common/notices.svelte";
import type { Question } from "../common/question.svelte";

export interface LaptopTabOptions {
    /** The lesson's files as they are when the command runs. */
    files(): Promise<ReadonlyMap<string, Uint8Array>>;
    question: Question;
    notices: Notices;
}

const GO_ON = msg("Continue without it: the lesson does not need it.");

/** What makes it useless to ask. */
function hindrance(): DrydockError | undefined {
    if (!secureContext.present)
        return new DrydockError(
            "laptop.not-secure",
            msg("Browsers run Node.js only on pages served over https or from localhost."),
            GO_ON,
        );
    if (!navigator.onLine)
        return new DrydockError(
            "laptop.offline",
            msg("Your browser is offline, and its Node.js comes from stackblitz.com."),
            GO_ON,
        );
    return undefined;
}

/** Resolves to what ends the tab's connection to the lesson; undefined if there is no tab. */
export async function openLaptopTab(command: string, options: LaptopTabOptions): Promise<Stop | undefined> {
    const { files, question, notices } = options;
    const hindered = hindrance();
    if (hindered) {
        explain(notices, hindered);
        return undefined;
    }
    const agreed = await question.ask({
        title: t("Run it in this browser's own Node.js?"),
        text: t(
            "This opens a new tab, which loads code from stackblitz.com and gives it a copy of this lesson's files. StackBlitz also sees your network address, as every website does. You can pass the lesson without it.",
        ),
        yes: t("Load and run"),
        no: t("Stay offline"),
    });
    if (!agreed) return undefined;
    const { theme } = document.documentElement.dataset;
    const { id, stop } = offerErrand(async () => ({ command, files: treeOf(await files()), theme }));
    if (window.open(siteUrl(`laptop.html#${id}`), "_blank")) return stop;
    stop();
    notices.problem(t("The browser did not open a new tab."), t("Allow pop-up windows for this page, and try again."));
    return undefined;
}
