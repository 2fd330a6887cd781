import { randomBytes } from "node:crypto";
import { copyFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { unzipSync } from "fflate";
import { expect, test } from "vitest";
import { submissionOf } from "../../../../../src/classroom/server/projects/data/submissions";
import { teamOf } from "../../../../../src/classroom/server/projects/data/teams";
import { readSelection } from "../../../../../src/course/workspace/transfer/incoming";
import { decodeText } from "../../../../../src/shared/bytes/bytes";
import { staffRemote } from "../../../../../src/shared/domain/class-git";
import { commit, git, PROJECT, rightFiles, withPassword } from "../../../../class/project-course";
import { clientOf } from "../../../../class/students";
import { openClass, START, temporaryFolder, type TestClass } from "../test-class";
import { diskOf, lowerLimit, markFirstTeam, printed } from "./git-class";
import { DAY, options, cloneFor, push, setUp, ownWork, submitted } from "./project-class";

test("a team shares a repository, which nobody else can reach and no push can rewrite", async () => {
    const { room, ada, ben, cem, folder } = await setUp();
    expect(existsSync(joinPath(folder, "site/index.html"))).toBe(true);
    expect(await git(folder, ["ls-files"])).toBe("site/index.html");
    const id = await push(folder, rightFiles);
    expect(await git(await cloneFor(room, ben), ["rev-parse", "HEAD"])).toBe(id);
    expect((await ownWork(ben)).repository).toMatchObject({
        team: "Red",
        members: ["Ada A", "Ben B"],
        submission: { commit: id },
    });
    expect(await git(await cloneFor(room, cem), ["rev-list", "--count", "HEAD"])).toBe("1");

    await expect(git(folder, ["push", "--force", "origin", "HEAD~:main"])).rejects.toThrow("non-fast-forward");
    await expect(git(folder, ["push", "origin", ":main"])).rejects.toThrow("rejected");
    const address = staffRemote(room.url, room.id, ada.view.student, PROJECT);
    const list = (password: string) => git(folder, ["ls-remote", withPassword(address, password), "main"]);
    await expect(list(cem.token)).rejects.toThrow("Authentication failed");
    expect(await list(room.secret)).toContain(id);
    const { secret } = await room.instructor.call("board/add-staff", {
        name: "Tam",
        role: "assistant",
        sections: ["Other"],
    });
    await expect(list(secret)).rejects.toThrow("not in your sections");
    await expect(git(folder, ["push", withPassword(address, room.secret), "HEAD:other"])).rejects.toThrow(
        "Staff cannot push",
    );
    await room.instructor.call("board/reset-code", { student: ada.view.student });
    await expect(git(folder, ["fetch"])).rejects.toThrow("Authentication failed");
});

test("a backup has the repositories, and deleting a whole team erases its own", async () => {
    const { room, ada, ben, folder } = await setUp();
    await push(folder, rightFiles);
    await git(folder, ["push", "origin", "HEAD:refs/heads/draft"]);
    const id = await push(folder, { large: randomBytes(3 << 20) });
    const data = temporaryFolder();
    copyFileSync(
        joinPath((await room.instructor.call("board/backup", {})).folder, "class.sqlite"),
        joinPath(data, "class.sqlite"),
    );
    const restored = await openClass({ ...options, data });
    const clone = await cloneFor(restored, { client: clientOf(restored, ben.token) });
    expect(await git(clone, ["rev-parse", "HEAD", "origin/draft"])).toBe(
        `${id}\n${await git(folder, ["rev-parse", "HEAD~"])}`,
    );
    const { pushes } = await restored.instructor.call("board/submitted", {
        student: ben.view.student,
        lesson: PROJECT,
    });
    expect(pushes.map(({ student, commits }) => [student, commits.length])).toEqual(
        [1, 0, 1].map(count => [ada.view.student, count]),
    );

    await room.instructor.call("board/delete-student", { student: ada.view.student });
    expect((await submitted(ben))!.commit).toBe(id);
    await room.instructor.call("board/delete-student", { student: ben.view.student });
    expect(readFileSync(joinPath(room.data, "class.sqlite")).includes(id)).toBe(false);
    expect(readdirSync(joinPath(room.data, "git-cache"))).toEqual([]);
});

test("a push beyond a limit is refused with the reason, and changes nothing", async () => {
    const { ada, folder } = await setUp();
    await git(folder, ["config", "core.compression", "0"]);
    const id = await push(folder, rightFiles);
    await expect(push(folder, { large: randomBytes(21 << 20) })).rejects.toThrow("A push can have at most 20 MB");
    expect((await submitted(ada))!.commit).toBe(id);
});

test("a repository has a quota", async () => {
    const quota = lowerLimit("repositoryBytes", 4 << 20);
    const { room, ada, folder } = await setUp();
    const before = diskOf(room);
    let id = "";
    const fill = async () => {
        for (let index = 0; index < 5; index++) id = await push(folder, { [`data-${index}`]: randomBytes(600 << 10) });
    };
    await expect(fill()).rejects.toThrow(/remote: A repository takes at most 4 MB[^]*remote rejected/);
    expect((await submitted(ada))!.commit).toBe(id);
    const used = diskOf(room) - before;
    expect(used).toBeLessThanOrEqual(quota);
    expect(used).toBeGreaterThan(quota / 2);
});

/** git sends a change to one of these as a delta of a few bytes. */
const edited = (content: Buffer, line: number) => Buffer.concat([content, Buffer.from(`${line}\n`)]);

test("small changes to a large file take little disk, also when they are replayed", async () => {
    const { room, ada, folder } = await setUp();
    const content = randomBytes(1 << 20);
    await push(folder, { data: content });
    const before = diskOf(room);
    let id = "";
    for (let line = 0; line < 5; line++) id = await push(folder, { data: edited(content, line) });
    expect(diskOf(room) - before).toBeLessThan(1.2 * content.byteLength);
    const restarted = await room.restart(options);
    const clone = await cloneFor(restarted, { client: clientOf(restarted, ada.token) });
    expect(await git(clone, ["rev-parse", "HEAD"])).toBe(id);
    expect(diskOf(restarted) - before).toBeLessThan(1.2 * content.byteLength);
});

test("the quota counts what git adds to a thin pack", async () => {
    lowerLimit("repositoryBytes", 2.5 * 2 ** 20);
    const { room, folder } = await setUp();
    const content = randomBytes(1 << 20);
    await push(folder, { data: content });
    const before = diskOf(room);
    await expect(push(folder, { data: edited(content, 1) })).rejects.toThrow("A repository takes at most");
    expect(diskOf(room)).toBe(before);
});

test("a repository has a limit on its branches and tags", async () => {
    lowerLimit("refs", 3);
    const { folder } = await setUp();
    await expect(git(folder, ["push", "origin", "HEAD:refs/heads/a", "HEAD:refs/heads/b"])).rejects.toThrow(
        "at most 3 branches and tags",
    );
    expect(await git(folder, ["ls-remote", "origin", "a", "b"])).toBe("");
});

test("tags can be pushed, and the starter's cannot be moved", async () => {
    const { folder } = await setUp();
    const starter = await git(folder, ["rev-parse", "HEAD"]);
    const id = await push(folder, rightFiles);
    await git(folder, ["tag", "v1"]);
    await git(folder, ["push", "--tags"]);
    for (const refspec of ["+HEAD:refs/tags/starter", ":refs/tags/starter"])
        await expect(git(folder, ["push", "origin", refspec])).rejects.toThrow("rejected");
    expect(await git(folder, ["ls-remote", "--tags"])).toBe(`${starter}\trefs/tags/starter\n${id}\trefs/tags/v1`);
});

test("a pull works when git compresses its request", async () => {
    const { room, ben, folder } = await setUp();
    const other = await cloneFor(room, ben);
    for (let index = 0; index < 20; index++) await git(other, ["commit", "--allow-empty", "--message", `${index}`]);
    const branches = ["main", "a", "b", "c", "d"];
    for (const branch of branches) {
        await commit(folder, { [branch]: "" });
        await git(folder, ["branch", `to-${branch}`]);
    }
    await git(folder, ["push", "origin", ...branches.map(branch => `to-${branch}:${branch}`)]);
    const trace = joinPath(temporaryFolder(), "trace");
    await git(other, ["pull", "--no-edit"], { GIT_TRACE_CURL: trace });
    expect(readFileSync(trace, "latin1")).toContain("Content-Encoding: gzip");
    expect(await git(other, ["rev-parse", "origin/d"])).toBe(await git(folder, ["rev-parse", "HEAD"]));
});

test("neither a refused push nor a deleted student makes the server rebuild a repository that is being read", async () => {
    const { room, ada, ben, cem, folder } = await setUp();
    const id = await push(folder, rightFiles);
    await push(await cloneFor(room, cem), { own: "" });
    const { db, repositories } = room.classes.main;
    const submission = submissionOf(db, teamOf(db, { student: ada.view.student, lesson: PROJECT }))!;
    const selection = await repositories.filesOf(submission);
    const marker = joinPath(await repositories.open(submission.repository), "marker");
    writeFileSync(marker, "");

    await git(folder, ["reset", "--hard", "HEAD~"]);
    const refused = await commit(folder, { other: "" });
    await expect(git(folder, ["push", "--force"])).rejects.toThrow(`The submission is still commit ${id.slice(0, 7)}`);
    await room.instructor.call("board/delete-student", { student: cem.view.student });
    expect([...(await readSelection(selection)).keys()]).toContain("Dockerfile");
    await cloneFor(room, ben);
    expect(existsSync(marker)).toBe(true);
    expect(readdirSync(joinPath(room.data, "git-cache"))).toHaveLength(1);
    await expect(repositories.filesOf({ ...submission, commit: refused })).rejects.toThrow("git failed");
});

test("git prints whether a push is the submission, also with --quiet", async () => {
    const { room, cem, folder } = await setUp();
    const other = await cloneFor(room, cem);
    await room.instructor.call("board/project-settings", { lesson: PROJECT, latePercent: 10, isIndividual: false });
    const first = (await commit(folder, rightFiles)).slice(0, 7);
    expect(await printed(folder, "HEAD:master")).toEqual([
        "Not submitted: only a push to the branch main counts.",
        "Nothing is submitted yet.",
        "To submit the commit that you are on, run: git push origin HEAD:main",
    ]);
    expect(await printed(folder)).toEqual([`Submitted: commit ${first} is now the submission.`]);

    room.clock.now = START + 2.5 * DAY;
    const second = (await commit(folder, { more: "" })).slice(0, 7);
    expect(await printed(folder)).toEqual([
        "Saved, but not submitted: this push is 2 days late, which costs 20% of its points.",
        `The submission is still commit ${first}.`,
        `To submit commit ${second} instead, choose it on the project's page.`,
    ]);
    await commit(other, rightFiles);
    expect((await printed(other))[1]).toBe("It is 2 days late, which costs 20% of its points.");

    await markFirstTeam(room);
    await room.instructor.call("board/release", { lesson: PROJECT, released: true });
    await commit(folder, { last: "" });
    expect(await printed(folder)).toEqual([
        "Saved, but not submitted: the results have been released.",
        `The submission is still commit ${first}.`,
        "Only your instructor can change that.",
    ]);
});

async function exported({ instructor }: TestClass) {
    const { content } = await instructor.download("board/hand-ins", {});
    return unzipSync(new Uint8Array(await content.arrayBuffer()));
}

test("a commit beyond the submission's limits is named by git and in the export", async () => {
    const { room, folder } = await setUp();
    const id = await commit(folder, { zeros: Buffer.alloc(21 << 20) });
    expect((await printed(folder))[1]).toMatch(/^Warning: .* cannot be tested or marked\. .* more than 20 MB of files/);
    const notes = Object.entries(await exported(room)).filter(([name]) => name.endsWith("-files-left-out.txt"));
    expect(notes.map(([, text]) => decodeText(text))).toEqual(
        Array(2).fill(expect.stringMatching(`more than 20 MB of files.* commit ${id}`)),
    );
});

test("an export fails if a submission cannot be read", async () => {
    const { room, folder } = await setUp();
    await push(folder, rightFiles);
    rmSync(joinPath(room.data, "git-cache"), { recursive: true });
    await expect(exported(room)).rejects.toThrow();
    expect(room.told).toContainEqual(expect.stringMatching(/hand-ins.* failed: git failed/));
});
