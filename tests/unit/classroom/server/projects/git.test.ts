import { randomBytes } from "node:crypto";
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { expect, test } from "vitest";
import { staffRemote } from "../../../../../src/shared/domain/class-git";
import { git, PROJECT, rightFiles, withPassword } from "../../../../class/project-course";
import { clientOf } from "../../../../class/students";
import { openClass, temporaryFolder } from "../test-class";
import { options, cloneFor, push, setUp, ownWork, submitted } from "./project-class";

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
    expect(existsSync(joinPath(room.data, "git-cache"))).toBe(false);
});

test("a push beyond a limit is refused with the reason, and changes nothing", async () => {
    const { ada, folder } = await setUp();
    await git(folder, ["config", "core.compression", "0"]);
    const id = await push(folder, rightFiles);
    await expect(push(folder, { large: randomBytes(21 << 20) })).rejects.toThrow("A push can have at most 20 MB");
    expect((await submitted(ada))!.commit).toBe(id);
});

test("a repository has a quota", async () => {
    const { room, folder } = await setUp();
    await push(folder, rightFiles);
    const { db } = room.classes.main;
    await db.write(() => db.run("UPDATE pushes SET size = ?", (50 << 20) - 100));
    await expect(push(folder, { more: "text" })).rejects.toThrow("A repository takes at most 50 MB");
});
