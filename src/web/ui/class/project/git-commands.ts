import { guestRemote, STARTER_TAG } from "../../../../shared/domain/class-git";

const quoted = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

/** The workspace has the starter files already, so `git clone` would refuse it. This keeps the student's changes to them. */
export const cloneIntoWorkspace = (lesson: string, student: number, name: string): string =>
    [
        "git init -qb main /workspace",
        "cd /workspace",
        `git config user.name ${quoted(name)}`,
        `git config user.email student-${student}@class.internal`,
        "git config pull.rebase false",
        `git config remote.origin.url ${guestRemote(lesson)}`,
        "git config remote.origin.fetch '+refs/heads/*:refs/remotes/origin/*'",
        "git fetch -q",
        `(git rev-parse -q --verify HEAD >/dev/null || git reset -q ${STARTER_TAG})`,
        "git branch -qu origin/main",
        "git pull --no-edit",
    ].join(" && ");
