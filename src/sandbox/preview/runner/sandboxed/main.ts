/** The runner: makes a page of the guest work in a frame that has no origin and no network. See ../preview.ts. */
import { EventSource } from "eventsource";
import { loopbackOf } from "../../route";
import { installWebSocket } from "../../shims/web-socket";
import { given, onPageMessage, pageLink, post, wrap } from "./context";
import { download, writeDocument } from "./document";
import { installElementHooks } from "./element-hooks";
import { watchElements } from "./elements";
import { guestFetch } from "./fetch";
import { installLinkAndFormHooks, watchLinksAndForms } from "./links-and-forms";
import { installLocation } from "./location";
import { installHook } from "./scripts";
import { installStorage } from "./storage";
import { GuestXhr } from "./xhr";

// First, because it removes all event listeners.
document.open();

Object.assign(window, { fetch: guestFetch, XMLHttpRequest: GuestXhr, EventSource });
navigator.sendBeacon = (url, body) => {
    guestFetch(url, { method: "POST", body }).catch(() => undefined); // a beacon has no outcome
    return true;
};
installWebSocket(pageLink, loopbackOf);
installStorage();
installLocation();
installHook();
installElementHooks();
installLinkAndFormHooks();

// These throw in an opaque origin. Pages that test for them do without once they are gone.
for (const name of ["indexedDB", "caches", "cookieStore", "SharedWorker"]) Reflect.deleteProperty(window, name);
Reflect.deleteProperty(Navigator.prototype, "serviceWorker");
// No policy in markup can block WebRTC. This is not a guarantee: a nested frame has the constructors again.
for (const name of ["RTCPeerConnection", "webkitRTCPeerConnection"]) Reflect.deleteProperty(window, name);

watchElements(document);
watchLinksAndForms(window);
wrap(Element.prototype, "attachShadow", (_element, _options, attach) => {
    const root = attach() as ShadowRoot;
    watchElements(root);
    watchLinksAndForms(root);
    return root;
});

onPageMessage(message => message.kind === "download" && download(message.content));
pageLink.start();
post({ kind: "started" });
writeDocument(given.content).catch(reportError);
