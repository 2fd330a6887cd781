/** The page at "#/open". It starts no VM, opens none of the visitor's work, and knows nothing of their class. */
import "../../ui/theme.css";
import { mount } from "svelte";
import { siteStorage } from "../../../shared/browser/site";
import { KeptValues } from "../../../shared/storage/saved-values";
import { Settings } from "../../ui/common/settings.svelte";
import LinkPage from "../../ui/links/LinkPage.svelte";
import { allowTranslation } from "../../ui/translation/page-translation";
import { followLanguage } from "../follow-language";
import { readConfig } from "../startup/config";
import { followTheme } from "../theme";
import { offerOf } from "./offer";

/** `config`: the server's config.json, already requested. */
export async function showLink(config: Promise<Response>): Promise<void> {
    const kept = new KeptValues(() => siteStorage(), console.warn);
    followTheme(new Settings(kept));
    await followLanguage(kept);
    allowTranslation();
    const offer = readConfig(config).then(read => offerOf(location.hash, read));
    mount(LinkPage, { target: document.getElementById("app")!, props: { offer } });
}
