/** The link that `serve --sandboxes` prints. */
import { SANDBOX_PARAMETER } from "../../../machine/remote/address";
import { newId } from "../../../machine/remote/gateway-machine";
import { browserChoice, tabChoice } from "./choice";
import { inBrowser } from "./stored";

const secret = inBrowser("drydock.sandbox-secret");
const browserId = inBrowser("drydock.sandbox-browser");

/**
 * Returns this browser's credential, if it has ever opened the link. The secret leaves the address bar, where a screenshot
 * or a shared lesson link would give it away, unless the browser cannot store it.
 */
export function takeLink(): string | undefined {
    const address = new URL(location.href);
    const given = address.searchParams.get(SANDBOX_PARAMETER);
    if (given !== null && (given === "" || secret.write(given))) {
        for (const choice of [tabChoice, browserChoice]) choice.write("server");
        dropLink();
    }
    const known = given || secret.read();
    if (known === undefined) return undefined;
    const id = browserId.read() ?? newId();
    browserId.write(id);
    return `${known}:${id}`;
}

export function dropLink(): void {
    const address = new URL(location.href);
    address.searchParams.delete(SANDBOX_PARAMETER);
    history.replaceState(history.state, "", address);
}
