/** The page's Hand in button, with bash and the computer's git in place of a guest's. */
import { execFile } from "node:child_process";
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { projectFiles } from "../../../../../src/authoring/lint/project-skeleton";
import type { ExecResult } from "../../../../../src/machine/agent/agent";
import { laptopRemote } from "../../../../../src/shared/domain/class-git";
import { translate } from "../../../../../src/shared/i18n/translate";
import { handIn, update } from "../../../../../src/web/ui/class/project/hand-in";
import type { GitHost } from "../../../../../src/web/ui/class/project/git/workspace-git";
import { ruleWords } from "../../../../../src/web/ui/class/project/words";
import { commit, git, PROJECT, withPassword, writeFiles } from "../../../../class/project-course";
import { START, temporaryFolder } from "../../../classroom/server/test-class";
import { DAY, mark, ownWork, push, runTests, setUp, submitted } from "../../../classroom/server/projects/project-class";

const starter = Object.fromEntries(
    Object.entries(projectFiles("work/site", "A web site")).flatMap(([path, text]) =>
        path.startsWith("start/") ? [[path.slice("start/".length), text]] : [],
    ),
);

/** Ben works in the tab, and his teammate Ada in `laptop`. */
async function openTab(name = "Ben B") {
    const { room, ada, ben, folder: laptop } = await setUp();
    const folder = writeFiles(temporaryFolder(), starter);
    const env = { PATH: process.env.PATH, GIT_CONFIG_NOSYSTEM: "1", GIT_CONFIG_GLOBAL: "/dev/null" };
    const exec = ([program, ...args]: string[]): Promise<ExecResult> =>
        new Promise(resolve =>
            execFile(program!, args, { cwd: folder, env }, (error, stdout, stderr) =>
                resolve({ stdout, stderr, code: Number(error?.code ?? 0) }),
            ),
        );
    const [typed, asked, answers]: [string[], string[], boolean[]] = [[], [], []];
    const hooks = { beforePush: async (): Promise<unknown> => undefined };
    const host: GitHost = {
        exec,
        async type(command) {
            typed.push(command);
            if (command.startsWith("git push")) await hooks.beforePush();
            return (await exec(["bash", "-c", command])).code;
        },
        list: async () => ({
            entries: readdirSync(folder, { recursive: true, encoding: "utf8" }).map(path => {
                const stats = statSync(join(folder, path));
                return { path, kind: stats.isFile() ? "file" : "folder", size: stats.size, mode: stats.mode };
            }),
        }),
        async ask({ title, text }) {
            asked.push(`${title} ${text}`);
            return answers.shift() ?? expect.unreachable(title);
        },
    };
    const { password } = await ben.client.call("git-password", {});
    const remote = withPassword(laptopRemote(room.url, PROJECT), password);
    const origin = { remote, student: ben.view.student, name, aside: join(temporaryFolder(), "git") };
    const server = {
        load: () => ownWork(ben),
        submit: async ({ commit, cost }: { commit: string; cost: number }) =>
            void (await ben.client.call("submit", { lesson: PROJECT, commit, cost })),
    };
    return {
        ...{ room, ada, ben, laptop, folder, typed, asked, hooks },
        write: (files: Record<string, string | Uint8Array>) => writeFiles(folder, files),
        read: (path: string) => readFileSync(join(folder, path), "utf8"),
        update: () => update(host, origin),
        /** With the answers to its questions, all of which it must ask. */
        async handIn(...given: boolean[]) {
            answers.push(...given);
            const outcome = await handIn(host, origin, server);
            expect(answers).toEqual([]);
            return outcome;
        },
        /** The submission's files that differ from the starter's. */
        async changes(): Promise<Record<string, string>> {
            await git(laptop, ["fetch"]);
            const id = (await submitted(ben))!.commit;
            const paths = (await git(laptop, ["diff", "--name-only", "starter", id])).split("\n");
            const textOf = (path: string) => git(laptop, ["show", `${id}:${path}`]).catch(() => "deleted");
            return Object.fromEntries(await Promise.all(paths.map(async path => [path, await textOf(path)] as const)));
        },
    };
}

test("files written before any clone are merged with a teammate's and submitted, without generated folders", async () => {
    const name = `-O'Neil "$(touch owned)" \`touch owned\`!\r\u0003`;
    const tab = await openTab(name);
    expect(await tab.handIn()).toMatchObject({ kind: "starter" });
    expect(await submitted(tab.ben)).toBeNull();
    rmSync(join(tab.folder, ".git"), { recursive: true });

    await push(tab.laptop, { "ada.txt": "Ada's", Dockerfile: "FROM scratch" });
    tab.write({
        Dockerfile: "FROM scratch",
        "ben.txt": "Ben's",
        ".gitignore": ".env",
        ".env": "SECRET=1",
        "web/node_modules/a/index.js": "",
        "my env/pyvenv.cfg": "",
        "my env/lib/a.py": "",
    });
    const outcome = await tab.handIn();
    expect(outcome).toMatchObject({ kind: "submitted", commit: (await submitted(tab.ben))!.commit });
    expect(outcome.notes.map(note => translate(note))).toEqual(["Left out, because git ignores them: .env."]);
    expect(await tab.changes()).toEqual({
        ".gitignore": ".env",
        Dockerfile: "FROM scratch",
        "ada.txt": "Ada's",
        "ben.txt": "Ben's",
    });
    expect(await git(tab.folder, ["log", "-1", "--format=%an"])).toBe(name.slice(0, -2));
    expect(tab.typed.join("")).not.toMatch(/\p{Cc}/u);

    tab.typed.length = 0;
    expect(await tab.handIn()).toMatchObject({ kind: "submitted", commit: outcome.commit });
    tab.write({ "ben.txt": "More" });
    await tab.handIn();
    expect(tab.typed).toEqual([
        ...["git fetch origin", "git add --all"],
        ...["git fetch origin", "git add --all", "git commit -m 'Hand in'", "git push origin main"],
    ]);
});

test("a conflict submits nothing until the student has resolved it", async () => {
    const tab = await openTab();
    const hers = await push(tab.laptop, { Dockerfile: "FROM ada\n", "logo.png": Uint8Array.of(0, 1) });
    tab.write({ Dockerfile: "FROM ben\n", "logo.png": Uint8Array.of(0, 2) });
    await expect(tab.handIn()).rejects.toMatchObject({
        code: "git.conflict",
        message: expect.stringMatching(/Dockerfile, logo\.png/) as string,
    });
    expect(tab.read("Dockerfile")).toMatch(/<<<<<<< HEAD\nFROM ben\n=======\nFROM ada\n/);
    await expect(tab.handIn()).rejects.toMatchObject({ code: "git.markers" });
    tab.write({ Dockerfile: "FROM both\n" });
    await expect(tab.handIn(false)).rejects.toMatchObject({ code: "git.conflict" });
    expect(tab.asked[0]).toContain("logo.png");
    expect((await submitted(tab.ben))!.commit).toBe(hers);
    await tab.handIn(true);
    expect(await tab.changes()).toMatchObject({ Dockerfile: "FROM both" });

    await git(tab.laptop, ["pull"]);
    await push(tab.laptop, { "notes.md": "<<<<<<< HEAD\n" });
    tab.write({ "ben.txt": "" });
    await expect(tab.handIn()).rejects.toMatchObject({
        code: "git.markers",
        message: expect.stringMatching(/notes\.md/) as string,
    });
});

test("the student's own repository, another branch and a teammate's simultaneous push all end in one submission", async () => {
    const tab = await openTab();
    await git(tab.folder, ["init", "--initial-branch=master"]);
    const own = await commit(tab.folder, { "REPORT.md": "Mine" });
    await git(tab.folder, ["remote", "add", "origin", temporaryFolder()]);
    expect(await tab.update()).toMatchObject({ kind: "updated" });
    expect(await submitted(tab.ben)).toBeNull();
    expect(await git(tab.folder, ["rev-parse", `earlier-${own.slice(0, 7)}`])).toBe(own);

    await git(tab.folder, ["switch", "--create", "idea"]);
    tab.write({ "idea.txt": "New" });
    tab.hooks.beforePush = () => {
        tab.hooks.beforePush = async () => undefined;
        return push(tab.laptop, { "ada.txt": "Ada's" });
    };
    expect(await tab.handIn()).toMatchObject({ kind: "submitted" });
    expect(await tab.changes()).toEqual({ "REPORT.md": "Mine", "ada.txt": "Ada's", "idea.txt": "New" });
});

test("a workspace that has lost its history, or part of it, undoes nobody's work", async () => {
    const tab = await openTab();
    await push(tab.laptop, { "large.bin": "Ada's data" });
    tab.write({ Dockerfile: "FROM one\n" });
    await tab.handIn();

    // as after a reload, which drops large files, and with them their objects
    const blob = await git(tab.folder, ["rev-parse", "HEAD:large.bin"]);
    for (const path of ["large.bin", `.git/objects/${blob.slice(0, 2)}/${blob.slice(2)}`])
        rmSync(join(tab.folder, path));
    tab.write({ Dockerfile: "FROM two\n" });
    await tab.handIn(false);
    expect(tab.asked).toEqual([expect.stringMatching(/^Delete these files .*large\.bin/)]);
    expect(await tab.changes()).toEqual({ Dockerfile: "FROM two", "large.bin": "Ada's data" });

    await git(tab.laptop, ["pull"]);
    await push(tab.laptop, { "large.bin": "Newer data" });
    rmSync(join(tab.folder, ".git"), { recursive: true });
    tab.write({ Dockerfile: "FROM three\n" });
    await tab.handIn(true);
    expect(await tab.changes()).toEqual({ Dockerfile: "FROM three", "large.bin": "Newer data" });

    rmSync(join(tab.folder, "large.bin"));
    await tab.handIn(true);
    expect(await tab.changes()).toEqual({ Dockerfile: "FROM three" });

    // a computer that has only older files
    rmSync(join(tab.folder, ".git"), { recursive: true });
    tab.write({ Dockerfile: "FROM one\n" });
    await expect(tab.handIn(false)).rejects.toMatchObject({ code: "git.conflict" });
    expect(tab.read("Dockerfile")).toMatch(/FROM one[^]*FROM three/);
});

test("what git would leave out, overwrite or fail to push stops the hand-in with a reason", async () => {
    const tab = await openTab();
    await git(tab.folder, ["init", "app"]);
    await expect(tab.handIn()).rejects.toMatchObject({
        code: "git.nested",
        message: expect.stringMatching(/^app\//) as string,
    });
    rmSync(join(tab.folder, "app"), { recursive: true });

    tab.write({ "data.bin": new Uint8Array(21 << 20) });
    await expect(tab.handIn()).rejects.toMatchObject({
        code: "transfer.too-large",
        advice: expect.stringMatching(/data\.bin/) as string,
    });
    expect(await git(tab.folder, ["status", "--short"])).toBe("?? data.bin");
    rmSync(join(tab.folder, "data.bin"));

    await push(tab.laptop, { ".env": "Ada's" });
    tab.write({ ".env": "Ben's", ".gitignore": ".env" });
    await expect(tab.handIn()).rejects.toMatchObject({ code: "git.in-the-way" });
    expect(tab.read(".env")).toBe("Ben's");
    rmSync(join(tab.folder, ".env"));

    await git(tab.folder, ["rebase", "--exec", "false", "starter"]).catch(() => "it stops there");
    expect(existsSync(join(tab.folder, ".git/rebase-merge"))).toBe(true);
    await expect(tab.handIn()).rejects.toMatchObject({ code: "git.unfinished" });
    await git(tab.folder, ["rebase", "--abort"]);

    tab.hooks.beforePush = () => tab.ben.client.call("git-password", {});
    await expect(tab.handIn()).rejects.toMatchObject({ code: "git.no-fetch" });
});

test("a late hand-in shows its cost first, and the page never says that a push counts when it does not", async () => {
    const tab = await openTab();
    const { room } = tab;
    const rule = async () => translate(ruleWords((await ownWork(tab.ben)).repository!));
    await room.instructor.call("board/project-settings", { lesson: PROJECT, latePercent: 10, isIndividual: false });
    expect(await rule()).toMatch(/The last hand-in by then counts\. After that, each late day costs 10 %\.$/);

    room.clock.now = START + DAY + 1;
    expect(await rule()).toMatch(/You can still hand in\. That is 1 day late, and costs 10 % of your points\.$/);
    tab.write({ "a.txt": "1" });
    expect(await tab.handIn(false)).toMatchObject({ kind: "declined" });
    expect(tab.asked.pop()).toContain("1 day late, and costs 10 %");
    expect(await submitted(tab.ben)).toBeNull();
    expect(await tab.handIn(true)).toMatchObject({ kind: "submitted" });

    room.clock.now += DAY;
    expect(await rule()).toContain("Your submission stays, unless you choose");
    tab.write({ "a.txt": "2" });
    expect(await tab.handIn(true)).toMatchObject({ kind: "submitted" });
    expect(tab.asked.pop()).toMatch(/2 days late, and costs 20 %.* replaces a submission that costs 10 %/);

    // another day begins between the question and the push
    room.clock.now += DAY;
    tab.write({ "a.txt": "3" });
    tab.hooks.beforePush = async () => (room.clock.now += DAY);
    expect(await tab.handIn(true, false)).toMatchObject({ kind: "not-counted" });
    expect(tab.asked.pop()).toContain("4 days late, and costs 40 %");
    expect(await tab.changes()).toEqual({ "a.txt": "2" });

    await runTests(room.instructor);
    await mark(room.instructor, {});
    await room.instructor.call("board/release", { lesson: PROJECT, released: true });
    expect(await rule()).toBe("The results have been released, so only your instructor can change the submission.");
    tab.write({ "a.txt": "4" });
    expect(await tab.handIn(true)).toMatchObject({ kind: "not-counted" });
    expect(await tab.changes()).toEqual({ "a.txt": "2" });
});
