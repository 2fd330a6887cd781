/** The network panel's words. */
import { missingText, standInWords } from "../../../shared/domain/missing-image";
import { list, msg, type Message } from "../../../shared/i18n/message";
import { t, translate } from "../../../shared/i18n/translate";
import type { Transfer, TransferStep } from "../../../sandbox/internet/hub/transfers";
import type { Exchange } from "../../../sandbox/internet/traffic";

/** Who answered, or why nobody did. The filter offers the same choices. */
export type Who =
    "bundle" | "stand-in" | "browser" | "mirror" | "frozen" | "online" | "refused" | "failed" | "cancelled" | "open";

export const whoOf = ({ end, answeredBy, standIn }: Exchange): Who =>
    end === "failed" || end === "cancelled" ? end : standIn ? "stand-in" : (answeredBy ?? "open");

type WhoWords = Record<Who, { short: Message; long: Message }>;

const inPage: WhoWords = {
    bundle: {
        short: msg("This page"),
        long: msg("Served inside the page, from the content that came with it. Nothing left the page."),
    },
    "stand-in": {
        short: msg("Stand-in"),
        long: msg("Served inside the page by another image or version than the one asked for. Nothing left the page."),
    },
    browser: {
        short: msg("This browser"),
        long: msg("Served inside the page, from this browser's storage, which keeps pushed images."),
    },
    mirror: {
        short: msg("Mirror"),
        long: msg("Served by the mirror on this page's server. The name of the package or image left the page."),
    },
    frozen: {
        short: msg("This course"),
        long: msg("Served inside the page, from the packages and images that the course's author added to it."),
    },
    online: {
        short: msg("Internet"),
        long: msg("Sent to the real host. The address and the request's body left the page."),
    },
    refused: { short: msg("Refused"), long: msg("The page does not have this, or does not allow it.") },
    failed: { short: msg("Failed"), long: msg("There was no response, or it was cut off.") },
    cancelled: {
        short: msg("Cancelled"),
        long: msg("The process in the machine did not wait for the complete response."),
    },
    open: { short: msg("Waiting"), long: msg("There is no response yet.") },
};

const onServer: WhoWords = {
    ...inPage,
    bundle: {
        short: msg("The server"),
        long: msg("Served by this page's server, from the content that came with it."),
    },
    "stand-in": { short: msg("Stand-in"), long: msg("Served by another image or version than the one asked for.") },
    browser: {
        short: msg("Pushed"),
        long: msg("Served from the pushed images, which stay on the server and may end with this machine."),
    },
    mirror: { ...inPage.mirror, long: msg("Served by the server's mirror of the real registry.") },
    frozen: {
        short: msg("This course"),
        long: msg("Served from the packages and images that the course's author added to it."),
    },
    refused: { short: msg("Refused"), long: msg("The server does not have this, or does not allow it.") },
};

export const whoWordsFor = ({ native }: { native: boolean }): WhoWords => (native ? onServer : inPage);

/** "a1b2c3d4e5f6", as Docker shows digests. */
export const shortDigest = (digest: string): string => digest.slice(digest.indexOf(":") + 1).slice(0, 12);

const referenceOf = (reference: string): string =>
    reference.includes(":") ? `@${shortDigest(reference)}` : `:${reference}`;

export function transferTitle({ kind, image: name, reference }: Transfer): string {
    const image = `${name}${reference === undefined ? "" : referenceOf(reference)}`;
    return kind === "pull" ? t("Pull {image}", { image }, "a transfer") : t("Push {image}", { image }, "a transfer");
}

/** Shown until a manifest says how many layers there are: a pull begins with it, a push ends with it. */
const unknownLayers: Record<Transfer["kind"], Record<Transfer["state"], Message>> = {
    pull: {
        open: msg("Asking for the manifest"),
        failed: msg("There is no such image here"),
        complete: msg("Nothing to load"),
    },
    push: { open: msg("Sending layers"), failed: msg("Refused or cut off"), complete: msg("Nothing to send") },
};

export function transferSummary({ kind, layers, existing, state, standIn, missing }: Transfer): string {
    if (layers === undefined)
        return translate(state === "failed" && missing ? missingText(missing) : unknownLayers[kind][state]);
    const count =
        existing === 0
            ? msg("{layers, plural, one {# layer} other {# layers}}", { layers })
            : existing === layers
              ? msg("{layers, plural, one {# layer} other {# layers}}, no transfer needed", {
                    layers,
                })
              : msg(
                    "{layers, plural, one {# layer} other {# layers}}, {existing, plural, one {# already exists} other {# already exist}}",
                    { layers, existing },
                );
    const parts = [
        standIn && msg("{standIn} in its place", { standIn: standIn.answered }),
        count,
        state === "failed"
            ? msg("failed", undefined, "a transfer")
            : state === "open"
              ? msg("in progress", undefined, "a transfer")
              : undefined,
    ];
    return translate(
        list(
            parts.filter(part => part !== undefined),
            "commas",
        ),
    );
}

/** A request within a pull or push: what it is for, and its result. */
export function stepWords(
    step: TransferStep,
    { kind, image, layers, reference }: Transfer,
): { title: string; detail: string } {
    const digest = step.digest ? shortDigest(step.digest) : "";
    const refused = (step.exchange?.status ?? 0) >= 400;
    const whole = `${image}${reference === undefined ? "" : referenceOf(reference)}`;
    switch (step.what) {
        case "greeting":
            return {
                title: t("Is this a registry?"),
                detail: step.exchange?.status === 401 ? t("Yes, but it needs a token") : t("Yes"),
            };
        case "token":
            return {
                title: t("Token"),
                detail: refused
                    ? t("Refused")
                    : kind === "pull"
                      ? t("To pull {image}", { image })
                      : t("To push {image}", { image }),
            };
        case "tag":
            if (step.exchange?.status === 401) return { title: t("Manifest"), detail: t("Needs a token") };
            if (step.exchange?.standIn) return { title: t("Tag"), detail: standInWords(step.exchange.standIn) };
            return refused
                ? { title: t("Manifest"), detail: t("There is no {image} here", { image: whole }) }
                : { title: t("Tag"), detail: t("Which image is {image} now?", { image: whole }) };
        case "index":
            return {
                title: t("Index"),
                detail: step.platforms?.length
                    ? t("Manifests for {platforms}", { platforms: list(step.platforms, "commas") })
                    : t("Manifests for no platform"),
            };
        case "manifest":
            if (kind === "push")
                return {
                    title: t("Manifest"),
                    detail: refused ? t("Refused") : t("{image} now consists of these layers", { image: whole }),
                };
            return {
                title: t("Manifest"),
                detail:
                    layers === undefined
                        ? t("Unreadable")
                        : t("Configuration and {layers, plural, one {# layer} other {# layers}}", { layers }),
            };
        case "config":
            return {
                title: t("Configuration"),
                detail: [digest, layerWords(step, kind)].filter(part => part !== "").join(" · "),
            };
        case "layer":
            return {
                title: step.number
                    ? t("Layer {number} of {layers}", { number: step.number, layers: layers ?? "?" })
                    : t("Layer"),
                detail: [digest, layerWords(step, kind)].filter(part => part !== "").join(" · "),
            };
        case "upload":
            if (uploadTold(step)?.does === "part")
                return { title: t("Upload", undefined, "noun"), detail: t("The bytes of a layer") };
            return { title: t("Upload", undefined, "noun"), detail: digest || t("Starts the upload of a layer") };
        case "other":
            return { title: t("Request"), detail: "" };
    }
}

const uploadTold = ({ exchange }: TransferStep) => (exchange?.act?.verb === "upload" ? exchange.act : undefined);

function layerWords(step: TransferStep, kind: Transfer["kind"]): string {
    const { layer, exchange } = step;
    switch (layer) {
        case "exists":
        case "waiting":
            return ""; // there is no request, so the answers column says it
        case "mounted": {
            const repository = uploadTold(step)?.from;
            return repository === undefined
                ? t("already exists, copied from another repository")
                : t("already exists, copied from {repository}", { repository });
        }
        case "missing":
            return t("does it exist?");
        default:
            return exchange?.end === "open" || exchange?.status === 307
                ? kind === "pull"
                    ? t("downloading", undefined, "a layer")
                    : t("uploading", undefined, "a layer")
                : exchange?.end === "complete" && (exchange.status ?? 0) < 400
                  ? kind === "pull"
                      ? t("downloaded", undefined, "a layer")
                      : t("uploaded", undefined, "a layer")
                  : t("incomplete", undefined, "a layer");
    }
}

/** A short title for a request: the last part of its path, and the place it is in. */
function exchangeTitle({ url }: Exchange): { title: string; place: string } {
    const { host, pathname, search } = new URL(url);
    const parts = pathname.split("/").filter(part => part !== "");
    const last = parts.pop();
    if (last === undefined) return { title: `${host}/${search}`, place: "" };
    return {
        title: `${readable(last)}${pathname.endsWith("/") ? "/" : ""}${search}`,
        place: `${host}/${parts.map(part => `${readable(part)}/`).join("")}`,
    };
}

/** A request outside any pull or push. One that reports a substitute package is shown as that substitute. */
export function exchangeWords(exchange: Exchange): { title: string; detail: string } {
    const { method, standIn } = exchange;
    if (standIn) return { title: standIn.asked, detail: t("{standIn} in its place", { standIn: standIn.answered }) };
    const { title, place } = exchangeTitle(exchange);
    return { title, detail: method === "GET" ? place : `${method} ${place}`.trim() };
}

function readable(part: string): string {
    try {
        return decodeURIComponent(part);
    } catch {
        return part; // not valid percent-encoding: show it as the guest wrote it
    }
}
