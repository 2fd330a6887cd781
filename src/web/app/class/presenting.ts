import { siteStorage, siteUrl } from "../../../shared/browser/site";
import { Presenter } from "../../../classroom/api/live/presenter";
import { connectTo } from "../../../classroom/api/live/socket";
import { KeptValues } from "../../../shared/storage/saved-values";
import { PRESENT, requestTicket, SECTION } from "../../ui/class/live/presenter-channel";

const CHANNEL = "drydock.present";
const AUDIENCE = "drydock.present.section";

/** undefined unless the board has opened this tab. The channel's name leaves the address bar, which the room may see. */
export function openPresenter(): Presenter | undefined {
    const tabValues = new KeptValues(() => siteStorage(sessionStorage));
    const query = new URLSearchParams(location.search);
    const given = query.get(PRESENT);
    if (given !== null) {
        tabValues.write(CHANNEL, given);
        tabValues.write(AUDIENCE, query.get(SECTION) ?? "");
        history.replaceState(history.state, "", location.pathname + location.hash);
    }
    const name = given ?? tabValues.read(CHANNEL, "link to the board", text => text);
    const section = (query.get(SECTION) ?? tabValues.read(AUDIENCE, "section", text => text)) || null;
    return name ? new Presenter(connectTo(siteUrl("").href), () => requestTicket(name, section), section) : undefined;
}
