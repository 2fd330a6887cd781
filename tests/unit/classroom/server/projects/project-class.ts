/** A class with a project, and the computer's git. The tests of a submission are faked: each line of FAILS names a failing item. */
import { expect } from "vitest";
import { applyMessage, type Board, type FeedMessage } from "../../../../../src/classroom/api/feed";
import { likenessOf } from "../../../../../src/classroom/grades/marking/similarity";
import type { Verifier } from "../../../../../src/classroom/server/verification/queue";
import { decodeText, encodeText } from "../../../../../src/shared/bytes/bytes";
import { laptopRemote } from "../../../../../src/shared/domain/class-git";
import { commit, git, PROJECT, projectCourse, servedProject, withPassword } from "../../../../class/project-course";
import { join, type Joined } from "../../../../class/students";
import { openClass, START, temporaryFolder, type TestClass } from "../test-class";

export const DAY = 24 * 3_600_000;
export const HIDDEN = /hidden-\w+/.exec(String(projectCourse.files.get("lessons/index.json")))![0];

export const verifier: Verifier = {
    jobs: 1,
    verify: () => Promise.reject(new Error("no challenge is expected")),
    async testProject({ files }) {
        const fails = decodeText((files.get("FAILS") as Uint8Array | undefined) ?? new Uint8Array());
        const result = (id: string) =>
            fails.includes(id)
                ? { status: "failed" as const, why: "It is wrong.", log: "a log" }
                : { status: "passed" as const };
        const items = {
            build: result("build"),
            serve: result("serve"),
            [HIDDEN]: { ...result("hidden"), title: "It does not run as root" },
        };
        return { run: { items, notes: [] }, ...likenessOf(files, { start: {}, solution: {} }) };
    },
};

export const ROSTER = "Name,Email,Group\nAda A,a@example.org,Red\nBen B,b@example.org,Red\nCem C,c@example.org,\n";
export const options = { verifier, server: { courses: servedProject } };

export async function cloneFor({ url }: Pick<TestClass, "url">, { client }: Pick<Joined, "client">): Promise<string> {
    const folder = temporaryFolder();
    const { password } = await client.call("git-password", {});
    await git(folder, ["clone", withPassword(laptopRemote(url, PROJECT), password), "."]);
    return folder;
}

export async function push(folder: string, files: Record<string, string | Uint8Array>): Promise<string> {
    const id = await commit(folder, files);
    await git(folder, ["push"]);
    return id;
}

/** The roster's teams as they are suggested, and everybody who has joined. */
export async function confirmAll({ instructor, snapshot }: TestClass): Promise<void> {
    const { revision } = await instructor.call("board/roster-teams", {});
    await instructor.call("board/confirm-teams", { revision });
    await instructor.call("board/confirm-students", { students: (await snapshot()).students.map(({ id }) => id) });
}

export async function setUp() {
    const room = await openClass({ ...options, roster: { name: "roster.csv", content: encodeText(ROSTER) } });
    const students: Joined[] = [];
    for (const { entry } of (await room.snapshot()).settings.roster) students.push(await join(room, { entry }));
    const [ada, ben, cem] = students as [Joined, Joined, Joined];
    await confirmAll(room);
    await room.instructor.call("board/assign", { lesson: PROJECT, due: START + DAY });
    return { room, ada, ben, cem, folder: await cloneFor(room, ada) };
}

export const ownWork = ({ client }: Pick<Joined, "client">, lesson = PROJECT) => client.call("own-work", { lesson });
export const submitted = async (student: Joined) => (await ownWork(student)).repository!.submission;
export const resultOf = async (room: TestClass, { view }: Joined, lesson = PROJECT) =>
    (await room.snapshot()).results.find(one => one.student === view.student && one.lesson === lesson);

/** Resolves when the new runs have ended. Earlier ones may have left results, and a release waits for the queue. */
export async function runTests(staff: TestClass["instructor"]): Promise<void> {
    await staff.call("board/verify-again", { lesson: PROJECT });
    const following = new AbortController();
    let board: Board | undefined;
    const follow = (messages: FeedMessage[]) => messages.forEach(message => (board = applyMessage(board!, message)));
    staff.follow(follow, following.signal).catch(() => "it is aborted below");
    const isTested = async () =>
        board?.settings.verifying?.queue.length === 0 &&
        (await staff.call("board/marking", { lesson: PROJECT, step: "build" })).rows.every(({ result }) => result);
    try {
        await expect.poll(isTested, { timeout: 20_000 }).toBe(true);
    } finally {
        following.abort();
    }
}

export async function mark(
    staff: TestClass["instructor"],
    given: object,
    { row = 0, lesson = PROJECT, step = "report" } = {},
) {
    const { students, revision, mark: before } = (await staff.call("board/marking", { lesson, step })).rows[row]!;
    const request = {
        student: students[0]!,
        lesson,
        step,
        revision,
        version: before?.version ?? 0,
        mark: { points: null, reused: [], comments: [], ...given },
    };
    await staff.call("board/mark-item", request);
    return request;
}
