/**
 * A checkpoint of a release up to 1.1 resumes in a 32-bit VM, which cannot run the catalogue's programs. Its engine would
 * pull them all the same, and its installers would say that the packages do not exist.
 */
import { DrydockError } from "../../shared/errors";
import { msg } from "../../shared/i18n/message";
import { OciError } from "./hub/oci-error";
import type { Internet } from "./internet";
import { errorResponse, statusLine, wordsOf } from "./mirror/answers";
import { untold, type Told } from "./request-events";

const outdatedVm = (): DrydockError =>
    new DrydockError(
        "internet.32-bit-vm",
        msg(
            "This machine was resumed from an earlier release. It is 32-bit, and cannot run today's images and packages.",
        ),
        msg("Restart the machine. Your files and your progress stay."),
    );

/** Pushed images, and what a mirror or a frozen project has, still reach the VM. */
export function forOlderVm(internet: Internet, report: (error: DrydockError) => void): Internet {
    /** Whether pip has just been offered only 64-bit wheels of a package. It shows no reason until it asks for one. */
    let lacksWheel = false;
    const refuse = async (response: Response): Promise<DrydockError> => {
        await response.body?.cancel();
        const error = outdatedVm();
        report(error);
        return error;
    };

    return async (request, tell = untold) => {
        const { hostname, pathname } = new URL(request.url);
        const events: Told[] = [];
        const response = await internet(request, told => {
            events.push(told);
            tell(told);
        });
        if (!response.ok || events.some(({ kind }) => kind === "mirrored" || kind === "frozen")) return response;

        if (pathname.includes("/manifests/") && events.some(told => told.kind === "answerer" && told.by === "bundle")) {
            const words = wordsOf(await refuse(response));
            return new OciError("DENIED", words, { reason: statusLine(words) }).response(request.method === "HEAD");
        }
        if (hostname === "debian.lab" && pathname.endsWith("Release"))
            return errorResponse(request, await refuse(response));
        if (hostname !== "python.lab") return response;
        if (pathname.startsWith("/simple/")) {
            const list = await response.clone().text();
            lacksWheel ||= list.includes("x86_64.whl") && !list.includes("-any.whl");
        } else if (pathname === "/lacking" && lacksWheel) {
            lacksWheel = false;
            return Response.json({ words: wordsOf(await refuse(response)) });
        }
        return response;
    };
}
