/** The instructor's board. It has no VM and no editor. */
import "../ui/theme.css";
import { mount } from "svelte";
import { siteStorage, siteUrl } from "../../shared/browser/site";
import { ClassClient, fetchAbout } from "../../classroom/api/client";
import { secretIn } from "../../classroom/api/codes";
import { KeptValues } from "../../shared/storage/saved-values";
import Board from "../ui/board/Board.svelte";
import { BoardView } from "../ui/board/board-view.svelte";
import { LiveBoard } from "../ui/board/model/live-board";
import { Settings } from "../ui/common/settings.svelte";
import { followTheme } from "./theme";

const SECRET = "drydock.board.secret";

/** Gone with the tab, so that a lectern's computer does not keep the secret. */
const tabValues = new KeptValues(() => siteStorage(sessionStorage));

/** The secret leaves the address bar, which the room may see. */
function takeSecret(): string | undefined {
    const secret = secretIn(location.hash);
    if (secret === undefined) return undefined;
    tabValues.write(SECRET, secret);
    history.replaceState(null, "", location.pathname);
    return secret;
}

const credential = takeSecret() ?? tabValues.read(SECRET, "link", text => text);
// a link that is pasted into this tab changes only the fragment
addEventListener("hashchange", () => takeSecret() && location.reload());

const site = siteUrl("").href;
const live = new LiveBoard(async () => new ClassClient({ site, classId: (await fetchAbout(site)).id, credential }));
const settings = new Settings(new KeptValues(() => siteStorage()));
followTheme(settings);
mount(Board, { target: document.getElementById("app")!, props: { view: new BoardView(live, tabValues), settings } });
