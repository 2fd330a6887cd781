/** What the buttons of a project's page do. They reject with a DrydockError that says what to do next, and can be repeated after it. */
import type { OwnWork } from "../../../../classroom/api/projects";
import { STARTER_TAG } from "../../../../shared/domain/class-git";
import { DrydockError } from "../../../../shared/errors";
import { msg, type Message } from "../../../../shared/i18n/message";
import { somePaths } from "../../editor/text";
import { pushQuestion, replaceQuestion, type Offer, type Repository } from "./words";
import { commitWorkspace } from "./git/commit";
import { mergeUpstream, requireNoMarkers, requireNoRebase } from "./git/conflicts";
import { connect, fetchOrigin, type Origin } from "./git/connect";
import { UPSTREAM, WorkspaceGit, type GitHost } from "./git/workspace-git";

/** For one project. */
export interface ProjectServer {
    load(): Promise<OwnWork>;
    submit(offer: Offer): Promise<void>;
}

export interface Outcome {
    /**
     * "submitted": the server confirms that `commit` is the submission. "not-counted": it has the commit, but another is
     * the submission. "declined": the student chose not to push. "starter": there is no work to hand in.
     */
    kind: "submitted" | "not-counted" | "declined" | "starter" | "updated";
    commit: string;
    notes: Message[];
}

/** A teammate may push between our fetch and our push. */
const PUSH_ATTEMPTS = 3;

const repositoryOn = async (server: ProjectServer): Promise<Repository> => (await server.load()).repository!;

async function commitAndMerge(git: WorkspaceGit, origin: Origin, message: string) {
    await requireNoRebase(git);
    const notes = await connect(git, origin);
    const ignored = await commitWorkspace(git, message);
    await mergeUpstream(git, ignored);
    return { notes, ignored };
}

/** Brings in what teammates, or the student's other computers, have pushed. It pushes nothing. */
export async function update(host: GitHost, origin: Origin): Promise<Outcome> {
    const git = new WorkspaceGit(host);
    const { notes } = await commitAndMerge(git, origin, "Save work in progress");
    return { kind: "updated", commit: await git.commitOf("HEAD"), notes };
}

export async function handIn(host: GitHost, origin: Origin, server: ProjectServer): Promise<Outcome> {
    const git = new WorkspaceGit(host);
    const { notes, ignored } = await commitAndMerge(git, origin, "Hand in");
    if (ignored.length > 0)
        notes.push(msg("Left out, because git ignores them: {paths}.", { paths: somePaths(ignored) }));
    const outcome = async (kind: Outcome["kind"]) => ({ kind, commit: await git.commitOf("HEAD"), notes });
    await requireNoMarkers(git);
    const head = await git.commitOf("HEAD");
    if (head === (await git.commitOf(STARTER_TAG))) return outcome("starter");

    let acceptedCost: number | undefined;
    if (head !== (await git.commitOf(UPSTREAM))) {
        // only now, since the deadline may have passed while the machine started
        const before = await repositoryOn(server);
        const question = pushQuestion(before);
        if (question && !(await host.ask(question))) return outcome("declined");
        if (question) acceptedCost = before.nextPush.cost;
        await push(git, ignored);
    }

    const pushed = await git.commitOf("HEAD");
    let after = await repositoryOn(server);
    const { offer } = after;
    if (offer?.commit === pushed && (offer.cost === acceptedCost || (await host.ask(replaceQuestion(after, offer))))) {
        await server.submit(offer);
        after = await repositoryOn(server);
    }
    const submitted = after.submission?.commit;
    return outcome(submitted === pushed ? "submitted" : "not-counted");
}

/** What the workspace has, whichever branch it is on. */
async function push(git: WorkspaceGit, ignored: readonly string[]): Promise<void> {
    const isOnMain = (await git.read("branch", "--show-current")) === "main";
    for (
        let attempt = 1;
        (await git.host.type(`git push origin ${isOnMain ? "main" : "HEAD:main"}`)) !== 0;
        attempt++
    ) {
        await fetchOrigin(git);
        // only the response was lost
        if (await git.isAncestor("HEAD", UPSTREAM)) return;
        if (attempt === PUSH_ATTEMPTS || (await git.isAncestor(UPSTREAM, "HEAD")))
            throw new DrydockError(
                "git.no-push",
                msg("The class server did not take the push."),
                msg("The terminal says why. Fix that and try again, or show it to your instructor."),
            );
        await mergeUpstream(git, ignored);
        await requireNoMarkers(git);
    }
}
