/** The mirror of `npm start`, which is used only after the student has agreed to that. */
import type { Readable } from "../../../shared/state/store";
import type { Internet } from "../internet";
import { untold, type Told } from "../request-events";
import { hubAnswer } from "./images";
import { mirrorPathOf } from "./paths";

export type MirrorChoice = "unasked" | "on" | "off";

export interface MirrorOffer {
    choice: Readable<MirrorChoice>;
    /** Resolves to the student's answer, at once if there is one. */
    ask(): Promise<boolean>;
    /** As in `MirrorOptions`. Otherwise the mirror gives only what the catalogue lacks altogether. */
    isFirst(): boolean;
}

/** `mirrored`: `own` with the mirror behind it. */
export function withOfferedMirror(own: Internet, mirrored: Internet, offer: MirrorOffer): Internet {
    return async (request, tell = untold) => {
        const [choice, isFirst] = [offer.choice.state, offer.isFirst()];
        if (choice === "off" || (request.method !== "GET" && request.method !== "HEAD")) return own(request, tell);
        if (choice === "on" && isFirst) return mirrored(request, tell);
        // pip lacks a version. Given versions to substitute, it runs again, and with none it only gets the mirror's.
        if (isFirst && request.url.startsWith("http://python.lab/lacking?") && (await offer.ask()))
            return Response.json({ standIns: { pip: [] } });
        // where the real image comes first, the answer opens every registry
        const path = mirrorPathOf(request, isFirst);
        if (path === undefined) return own(request, tell);

        if (path.startsWith("images/")) {
            if (choice === "on") return mirrored(request, tell);
            const answer = path.includes("/manifests/") ? await hubAnswer(own, request) : "own";
            const isNeeded = answer === "missing" || (answer === "stand-in" && isFirst);
            return (isNeeded && (await offer.ask()) ? mirrored : own)(request, tell);
        }

        const events: Told[] = [];
        const response = await own(request, told => events.push(told));
        // npm does not say which version it wants, and cannot be made to run again
        const isNeeded = !response.ok || (isFirst && path.startsWith("npm/"));
        if (isNeeded && (await offer.ask())) {
            await response.body?.cancel();
            return mirrored(request, tell);
        }
        for (const told of events) tell(told);
        return response;
    };
}
