/** Signs in the student whom an LMS has launched in this tab. */
import * as v from "valibot";
import { LAUNCH_KEY, launchedSchema } from "../../../classroom/api/lti";
import { siteStorage } from "../../../shared/browser/site";
import { signIn } from "./accounts";

function takeLaunch(): string | null {
    try {
        const storage = siteStorage(sessionStorage);
        const text = storage.getItem(LAUNCH_KEY);
        storage.removeItem(LAUNCH_KEY);
        return text;
    } catch {
        return null; // where a site's data is blocked, the launch's last page has said so
    }
}

/** Work that was done here without signing in stays the guest's: it may be anyone's. Throws "class.no-storage". */
export function acceptLaunch(): void {
    const text = takeLaunch();
    if (text === null) return;
    const { classId, student, name, seed, token } = v.parse(launchedSchema, JSON.parse(text));
    signIn({
        view: { about: { id: classId }, student, seed },
        token,
        session: { name, seed, personalCode: "", codeSaved: true },
        takeGuest: false,
    });
}
