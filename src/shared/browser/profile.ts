/**
 * Students who share a computer each have a profile: progress, files, transcripts, checkpoints and pushed images under
 * names of their own. A page stays in the profile that it was loaded in, so switching takes a reload.
 */
import { sitePath, siteStorage, storageName, type SiteStorage } from "./site";

/** In the site's localStorage. Absent: the default profile "", which is the only one outside a class. */
export const PROFILE_KEY = "drydock.profile";

export const isProfile = (text: string): boolean => /^([0-9a-f]{16})?$/.test(text);

/** The profile that a page would be loaded in now. */
export function chosenProfile(): string {
    try {
        const stored = siteStorage().getItem(PROFILE_KEY) ?? "";
        return isProfile(stored) ? stored : "";
    } catch {
        return ""; // where a site's data is blocked, nothing is stored
    }
}

/** A SCORM package opens the page with the profile of the LMS's account in this parameter. */
export const LMS_QUERY = "lms";

export function profileOfLms(): string | undefined {
    const { location } = globalThis as { location?: { search: string } };
    const given = new URLSearchParams(location?.search).get(LMS_QUERY);
    return given && isProfile(given) ? given : undefined;
}

let loadedIn: string | undefined;

export const profile = (): string =>
    (loadedIn ??=
        "WorkerGlobalScope" in globalThis
            ? profileOfWorker((globalThis as unknown as { name: string }).name)
            : (profileOfLms() ?? chosenProfile()));

/** Workers have no localStorage, so one that stores a student's data learns the profile from its name. */
export const workerName = (name: string, id: string = profile()): string => (id === "" ? name : `${name}@${id}`);

export const profileOfWorker = (name: string): string => name.split("@")[1] ?? "";

/** A site's path ends in a slash, so no site has a profile's path. */
const pathOf = (id: string): string => (id === "" ? sitePath() : `${sitePath()}@${id}`);

/** As `storageName`, for a database or folder that holds a student's data. */
export const profileName = (name: string, id: string = profile()): string => storageName(name, pathOf(id));

/** As `siteStorage`, for a student's values. */
export const profileStorage = (id: string = profile()): SiteStorage => siteStorage(undefined, pathOf(id));
