/** The instructor's board. It has no VM and no editor. */
import "../ui/theme.css";
import { mount } from "svelte";
import { siteStorage, siteUrl } from "../../shared/browser/site";
import { ClassClient, fetchAbout } from "../../classroom/api/client";
import { secretIn } from "../../classroom/api/codes";
import { KeptValues } from "../../shared/storage/saved-values";
import { keepFocus } from "../ui/accessibility/keep-focus";
import Board from "../ui/board/Board.svelte";
import { BoardView } from "../ui/board/board-view.svelte";
import { LiveBoard } from "../ui/board/model/live-board";
import { Settings } from "../ui/common/settings.svelte";
import { allowTranslation } from "../ui/translation/page-translation";
import { followTheme } from "./theme";

const SECRET = "drydock.board.secret";
const CLASS = "drydock.board.class";

/** Gone with the tab, so that a lectern's computer does not keep the secret. */
const tabValues = new KeptValues(() => siteStorage(sessionStorage));

/**
 * The secret leaves the address bar, which the room may see. A link with only a class keeps this tab's secret, since the
 * operator's opens every class. False if the address has neither.
 */
function takeLink(): boolean {
    const secret = secretIn(location.hash);
    const classId = new URLSearchParams(location.hash.slice(1)).get("class");
    if (secret === undefined && classId === null) return false;
    if (secret !== undefined) tabValues.write(SECRET, secret);
    tabValues.write(CLASS, classId ?? "");
    history.replaceState(null, "", location.pathname);
    return true;
}

takeLink();
const credential = tabValues.read(SECRET, "link", text => text);
const wanted = tabValues.read(CLASS, "class", text => text) || undefined;
// a link that is pasted into this tab changes only the fragment
addEventListener("hashchange", () => takeLink() && location.reload());

const site = siteUrl("").href;
const live = new LiveBoard(async () => {
    const { id } = await fetchAbout(site, undefined, fetch, wanted);
    return new ClassClient({ site, classId: id, credential });
});
const settings = new Settings(new KeptValues(() => siteStorage()));
followTheme(settings);
allowTranslation();
keepFocus();
const view = new BoardView(live, tabValues, async file => (await import("./courses/read-upload")).readUpload(file));
mount(Board, { target: document.getElementById("app")!, props: { view, settings } });
