/** The workspace on the real guest: both directions, a real watch, one machine replaced by another. */
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from "vitest";
import type { Stop } from "../../src/shared/async/lifetime";
import { createWorkspace } from "../../src/course/workspace/create-workspace";
import { createMemoryStorage } from "../../src/shared/storage/memory";
import type { Workspace } from "../../src/course/workspace/workspace";
import { nativeIfPossible, startMachine, type StartedMachine } from "./machine";

const start = {
    "app.py": { file: { contents: "print('hello')\n" } },
    bin: { directory: { "run.sh": { file: { contents: "#!/bin/sh\necho ran\n" } } } },
};

let machine: StartedMachine;
let workspace: Workspace;
let detach: Stop;
const shell = (line: string) => machine.agent.exec(["sh", "-c", line], { cwd: "/workspace" });
const paths = () => workspace.files.state.map(entry => entry.path);
const text = async (path: string) => new TextDecoder().decode(await workspace.read(path));

/** The guest is slow and shared; what is polled for arrives as soon as it can. */
const patience = { timeout: 60_000, interval: 100 };

beforeAll(async () => {
    machine = await startMachine({ native: nativeIfPossible });
});
afterAll(() => machine?.stop());
beforeEach(async () => {
    workspace = await createWorkspace({ lesson: "images/flask", start, store: createMemoryStorage().workspace });
    detach = await workspace.attach(machine.agent.files);
});
afterEach(async () => {
    detach();
    // without its marker, the machine counts as fresh
    await shell("find . -mindepth 1 -delete; rm /run/drydock/workspace");
});

test("the lesson's first files are there, scripts executable", async () => {
    expect(await shell("cat app.py && bin/run.sh")).toMatchObject({ code: 0, stdout: "print('hello')\nran\n" });
});

test("a save in the editor is in the guest at once", async () => {
    await workspace.write("app.py", "print('saved')\n");
    await workspace.create("new/deep.txt", "file");
    await workspace.rename("bin/run.sh", "bin/start.sh");
    expect((await shell("cat app.py; find . -type f | sort")).stdout).toBe(
        "print('saved')\n./app.py\n./bin/start.sh\n./new/deep.txt\n",
    );
    await workspace.remove("new");
    expect((await shell("ls new")).code).not.toBe(0);
});

test("a file is not lost by a move below a link that leads nowhere", async () => {
    await shell("ln -s nowhere link");
    await expect(workspace.rename("app.py", "link/app.py")).rejects.toMatchObject({ code: "workspace.not-written" });
    await workspace.idle();
    expect(paths()).toEqual(["app.py", "bin", "bin/run.sh"]);
    expect(await text("app.py")).toBe("print('hello')\n");
});

test("a save is not read back, and what a program writes meanwhile is not lost", async () => {
    const { files } = machine.agent;
    const read = files.read.bind(files);
    const reads: string[] = [];
    onTestFinished(() => void (files.read = read));
    files.read = (path, options) => {
        reads.push(path);
        return read(path, options);
    };
    await workspace.write("app.py", "print('saved twice')\n");
    await workspace.write("app.py", "print('saved')\n");
    await shell("echo x > mark");
    await expect.poll(paths, patience).toContain("mark");
    expect(reads.filter(path => path.endsWith("/app.py"))).toEqual([]);
    // the same length, at the same moment: whatever the guest wrote last must be here last
    for (let round = 0; round < 5; round++) {
        await Promise.all([workspace.write("app.py", "1234567\n"), shell(`echo ${7_654_321 + round} > app.py`)]);
        const last = new TextDecoder().decode(await read("/workspace/app.py"));
        await expect.poll(() => text("app.py"), patience).toBe(last);
    }
});

test("changes made by programs in the guest appear", async () => {
    await shell(
        "echo 'FROM busybox' > Dockerfile && mkdir -p site/css && echo 'a {}' > site/css/main.css && sed -i s/hello/edited/ app.py && mv bin/run.sh go.sh",
    );
    await expect
        .poll(paths, patience)
        .toEqual(["Dockerfile", "app.py", "bin", "go.sh", "site", "site/css", "site/css/main.css"]);
    await expect.poll(() => text("app.py"), patience).toBe("print('edited')\n");
    expect(await text("site/css/main.css")).toBe("a {}\n");
    await shell("rm -rf site Dockerfile");
    await expect.poll(paths, patience).toEqual(["app.py", "bin", "go.sh"]);
});

test("a large file stays in the guest, with a notice", async () => {
    await shell("head -c 2000000 /dev/zero > large.bin");
    await expect
        .poll(() => workspace.files.state.find(entry => entry.path === "large.bin"), patience)
        .toMatchObject({ kept: false, size: 2_000_000 });
    expect(workspace.notices.state.map(notice => notice.code)).toEqual(["workspace.file-too-large"]);
    await shell("rm large.bin");
    await expect.poll(() => workspace.notices.state, patience).toEqual([]);
});

test("a new machine in place of the old one gets the files, edits made meanwhile included", async () => {
    await shell("mv bin/run.sh go.sh");
    await expect.poll(paths, patience).toEqual(["app.py", "bin", "go.sh"]);
    await expect.poll(() => text("go.sh"), patience).toContain("echo ran");
    await machine.stop();
    await workspace.write("app.py", "print('meanwhile')\n");
    machine = await startMachine({ native: nativeIfPossible });
    detach = await workspace.attach(machine.agent.files);
    expect((await shell("cat app.py; find . -type f | sort")).stdout).toBe("print('meanwhile')\n./app.py\n./go.sh\n");
});

test.each(["deletion", "reset"])("a %s is undone by another page, with modes, links and large files", async way => {
    const { agent } = machine;
    const { workspace: store } = createMemoryStorage();
    const load = async () => {
        detach();
        workspace = await createWorkspace({ lesson: "images/flask", start, store });
        detach = await workspace.attach(agent.files, agent);
    };
    await load();
    const made = await shell(`set -e; mkdir -p site/empty site/private; cd site
        echo binary > tool; chmod 4750 tool; echo key > private/key; chmod 600 private/key; chmod 700 private
        head -c 2000000 /dev/urandom > large.bin
        ln -s tool current; ln -s /etc outside; ln -s -- '-no $(such) file' "it's dangling"`);
    expect(made.code).toBe(0);
    const describe = async () =>
        (await shell("find . -exec stat -c '%A %N' {} + | sort; find . -type f -exec md5sum {} + | sort")).stdout;
    const before = await describe();
    expect(before).toContain("/etc");
    await (way === "reset" ? workspace.trash.reset() : workspace.trash.remove("site"));
    expect((await shell("ls -A")).stdout).toBe("app.py\nbin\n");
    await load();
    await workspace.trash.restore(workspace.trash.items.state[0]!.id);
    expect(await describe()).toBe(before);
});

test("a reset replaces a link that took a starter file's place, and leaves its target alone", async () => {
    detach();
    detach = await workspace.attach(machine.agent.files, machine.agent);
    await shell("echo precious > /tmp/target; ln -sf /tmp/target app.py");
    await workspace.trash.reset();
    expect((await shell("test ! -L app.py && cat app.py /tmp/target")).stdout).toBe("print('hello')\nprecious\n");
});
