/** Where a class's repositories are, for a guest and for a laptop. */

/** Only a guest knows this name. Its requests are signed in as the student. */
export const GIT_HOST = "git.class.lab";

/** Below the site. */
export const GIT_PATH = "class/git/";

export const guestRemote = (lesson: string): string => `https://${GIT_HOST}/${lesson}.git`;

/** Each student reaches their own team's repository there. `site` ends in a slash. */
export const laptopRemote = (site: string, lesson: string): string => `${site}${GIT_PATH}${lesson}.git`;

/** Staff name a class and one of the repository's members. */
export const staffRemote = (site: string, classId: string, student: number, lesson: string): string =>
    `${site}${GIT_PATH}~${classId}/${student}/${lesson}.git`;

/** The tag of the first commit, which has the starter files. */
export const STARTER_TAG = "starter";
