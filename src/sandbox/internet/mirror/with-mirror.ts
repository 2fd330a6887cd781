/** The sandbox's internet with a mirror behind it. Where the mirror has no answer, the bundle still has its own. */
import { DrydockError } from "../../../shared/errors";
import type { Readable } from "../../../shared/state/store";
import type { Internet } from "../internet";
import { normalizedName } from "../package-indexes/python-index";
import { untold, type Tell } from "../request-events";
import { attempt, errorResponse, fileResponse } from "./answers";
import { mirroredImages, pulledPath, refuseLoginOrPush } from "./images";
import { isMissing, type Mirror } from "./mirror";
import { decoded, wantedOfAnyHost, wantedOfIndex, type Wanted } from "./paths";
import { pythonList } from "./python-list";
import { isWithheldNpm } from "./substitutes";

export interface MirrorOptions {
    /** The guest is a sandbox on a server, whose lessons always get their stand-ins. */
    onServer?: boolean | undefined;
    /** While they are on, the mirror does not displace them with something that may fail. Left out for exact versions. */
    standIns?: Readable<boolean> | undefined;
    /**
     * Whether the real image or package comes before the catalogue's and before any stand-in, as it does outside lessons.
     * Where this is given, the terminal says which image answered.
     */
    isFirst?: (() => boolean) | undefined;
    /** Whether the guest may use the internet now. Otherwise no registry but `OTHER_REGISTRIES` is asked for. */
    anyRegistry?: (() => boolean) | undefined;
}

/** Without a mirror, `internet` itself. */
export function withMirror(
    internet: Internet,
    mirror: Mirror | undefined,
    { onServer = false, standIns, isFirst, anyRegistry }: MirrorOptions = {},
): Internet {
    if (!mirror) return internet;
    const standInsOn = (): boolean => !isFirst?.() && (standIns?.state ?? false);
    const images = mirroredImages(internet, mirror, { onServer, standInsOn, isFirst });

    const fetched = async (request: Request, { path, type }: Wanted, tell: Tell): Promise<Response | DrydockError> => {
        const found = await attempt(mirror.open(path, request.signal));
        if (found instanceof DrydockError) return found;
        tell({ kind: "mirrored" });
        return fileResponse(request, found, { "Content-Type": type });
    };

    return async (request, tell = untold) => {
        const { hostname, pathname } = new URL(request.url);
        const path = decoded(pathname);
        const refusal = anyRegistry?.() && refuseLoginOrPush(request);
        if (refusal) return refusal;
        if (path === undefined || (request.method !== "GET" && request.method !== "HEAD"))
            return internet(request, tell);
        if (pulledPath(hostname, path, anyRegistry?.()) !== undefined) return images(request, tell);

        const project = hostname === "python.lab" ? /^\/simple\/([^/]+)\/$/.exec(path)?.[1] : undefined;
        if (project && project === normalizedName(project))
            return pythonList(request, project, { internet, mirror, tell, standIns: standInsOn() });

        const ofIndex = wantedOfIndex(hostname, path);
        if (ofIndex) {
            if (standInsOn() && isWithheldNpm(request, ofIndex.path)) return internet(request, tell);
            const answer = await fetched(request, ofIndex, tell);
            if (answer instanceof Response) return answer;
            const own = await internet(request, tell);
            // the index's own 404 says what was probably meant
            const stands = own.ok || (isMissing(answer) && own.status === 404);
            return stands ? own : errorResponse(request, answer, ofIndex.client);
        }

        const elsewhere = wantedOfAnyHost(hostname, path);
        if (!elsewhere) return internet(request, tell);
        let unknownHost = false as boolean;
        const own = await internet(request, told => {
            if (told.kind === "unknown-host") unknownHost = true;
            else tell(told);
        });
        if (!unknownHost) return own;
        const answer = await fetched(request, elsewhere, tell);
        return answer instanceof Response ? answer : errorResponse(request, answer, elsewhere.client);
    };
}
