/** `tsx stored.mjs TREE FOLDER` plays a short visit with that tree's own code and writes what it stored to FOLDER. */
import "fake-indexeddb/auto";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { dumpDatabases, toJson } from "../databases.ts";
import { has, load, tree } from "./tree.mjs";

const folder = resolve(process.argv[3]);
mkdirSync(folder, { recursive: true });
const local = {};
globalThis.localStorage = {
    getItem: key => local[key] ?? null,
    setItem: (key, text) => void (local[key] = text),
    removeItem: key => void delete local[key],
};
globalThis.$state = value => value; // the settings use runes, and nothing here observes them
globalThis.$state.raw = globalThis.$state;
const now = () => Date.UTC(2026, 0, 15, 12);
const bytes = text => new TextEncoder().encode(text);

const { readLessons } = await load("src/authoring/read-lessons.ts", "src/cli/lesson/read-lessons.ts");
const { parseCourse } = await load("src/course/format/parse/parse.ts", "src/lesson/parse.ts");
const { checkKinds } = await load("src/course/checks/registry.ts", "src/checks/registry.ts");

/** Passes the first step of images/flask, opens a hint, and saves two files. */
async function work() {
    const { openIndexedDb } = await load(
        "src/shared/storage/indexed-db.ts",
        "src/storage/indexed-db.ts",
        "src/engine/storage/indexed-db.ts",
    );
    const { createEngine } = await load("src/course/runner/lesson-runner.ts", "src/engine/lesson-engine.ts");
    const { createWorkspace } = await load(
        "src/course/workspace/create-workspace.ts",
        "src/workspace/create-workspace.ts",
        "src/engine/create-workspace.ts",
    );
    const { course } = parseCourse(await readLessons(), checkKinds);
    const lesson = course.parts.flatMap(part => part.lessons).find(({ id }) => id === "images/flask");
    const storage = await openIndexedDb();
    const [first, second] = lesson.steps;
    const result = { status: "pass", message: "Passed." };
    const check = async step => step.expect.map(({ kind }) => ({ kind, describes: kind, result }));
    const engine = await createEngine({ lesson, progress: storage.progress, check, now });
    let transcript;
    if (has("src/course/runner/transcript.ts", "src/engine/transcript.ts")) {
        const { Transcript } = await load("src/course/runner/transcript.ts", "src/engine/transcript.ts");
        const { keptTranscripts } = await load(
            "src/shared/storage/saved-transcripts.ts",
            "src/storage/kept-transcripts.ts",
        );
        transcript = new Transcript(lesson.id, keptTranscripts(), now);
        transcript.follow(engine);
        transcript.command({ at: now(), terminal: 1, command: "docker ps", code: 0 });
    }
    await engine.check(first.id);
    engine.showHint(second.id);
    engine.dispose();
    await transcript?.entries();
    const workspace = await createWorkspace({ lesson: lesson.id, start: {}, store: storage.workspace });
    await workspace.write("Dockerfile", bytes("FROM python:3.13-slim\n"));
    await workspace.write("static/logo.bin", Uint8Array.of(0, 255, 128));
    while ((await storage.workspace.load(lesson.id))?.size !== 2);
    while (!(await storage.progress.load(lesson.id))?.hintsShown[second.id]);
}

async function push() {
    const { browserStorage } = await load("src/sandbox/internet/hub/storage/storage.ts", "src/internet/hub/storage.ts");
    const { makeHub, imageOf } = await load(
        "tests/unit/sandbox/internet/hub/fixtures.ts",
        "tests/unit/internet/hub/fixtures.ts",
    );
    const hub = makeHub({ storage: await browserStorage() });
    const layer = bytes("a layer");
    const { config, manifest } = imageOf([layer]);
    for (const blob of [layer, config]) await hub.pushBlob("student/app", blob);
    await hub.pushManifest("student/app", "v1", manifest);
}

async function settings() {
    const { Settings } = await load("src/web/ui/common/settings.svelte.ts", "src/ui/common/settings.svelte.ts");
    const kept = has("src/shared/storage/saved-values.ts", "src/storage/kept-values.ts")
        ? new (await load("src/shared/storage/saved-values.ts", "src/storage/kept-values.ts")).KeptValues(
              () => localStorage,
          )
        : undefined;
    const chosen = new Settings(kept ?? localStorage);
    chosen.chooseTheme("dark");
    chosen.toggleScreenReader();
    if (!kept) return;
    (await load("src/web/app/lesson/student.ts", "src/app/student.ts")).studentSeed(kept);
    new (await load("src/web/app/session/stand-ins.ts", "src/app/stand-ins.ts")).StandInChoice(kept).choose(true);
    (await load("src/web/app/startup/last-lesson.ts", "src/app/last-lesson.ts")).noteLastLesson("images/flask");
}

/** The release's own lessons if it cannot write a course; otherwise the skeleton of `new`, packed and imported. */
async function course() {
    if (!has("src/cli/commands/new.ts", "src/cli/new.ts"))
        return cpSync(join(tree, "lessons"), join(folder, "lessons"), { recursive: true });
    const lessons = join(folder, "lessons");
    const words = ["new", "course", lessons, "--id", "lab"];
    if (!existsSync(lessons))
        execFileSync(process.execPath, ["--import", "tsx", "src/cli/main.ts", ...words], { cwd: tree });
    rmSync(join(lessons, "checks.schema.json"), { force: true }); // large, and only for editors
    const { writePackage } = await load(
        "src/course/format/packaging/course-package.ts",
        "src/lesson/course-package.ts",
    );
    const packed = await writePackage(await readLessons(lessons));
    writeFileSync(join(folder, "lab.drydock"), packed);
    const { OpenedCourses } = await load("src/web/app/courses/opened-courses.ts", "src/app/opened-courses.ts");
    const { keptCourses } = await load("src/shared/storage/saved-courses.ts", "src/storage/kept-courses.ts");
    await new OpenedCourses({ kept: keptCourses(), served: Promise.resolve([]) }).add(new Blob([packed]));
}

/** lenient/ is not generated, so the release's own linter vouches for it. */
async function lenient() {
    if (!existsSync(join(folder, "lenient"))) return;
    const { lintCourse } = await load("src/authoring/lint/lint.ts", "src/authoring/lint.ts", "src/cli/lesson/lint.ts");
    const files = await readLessons(join(folder, "lenient"));
    const { course, problems } = lintCourse(files, checkKinds, [{ ref: "busybox:latest", architecture: "386" }]);
    if (problems.length > 0 || course.parts[0]?.id !== "old")
        throw new Error(`The release refuses lenient/: ${JSON.stringify(problems, undefined, 1)}`);
}

/** The image's lock with one entry in each list, and a bundle's lock with one package. */
async function locks() {
    if (!has("src/image/builder/pins/lock.ts", "src/image-builder/pins/lock.ts")) return;
    const { readLock, saveLock } = await load("src/image/builder/pins/lock.ts", "src/image-builder/pins/lock.ts");
    const { writeBundleLock, readBundleLock } = await load(
        "src/image/builder/pins/bundle-lock.ts",
        "src/image-builder/pins/bundle-lock.ts",
    );
    const shortened = (_key, value) => {
        if (Array.isArray(value)) return value.slice(0, 1);
        const entries = typeof value === "object" && value !== null ? Object.entries(value) : [];
        return entries.length > 20 ? Object.fromEntries(entries.slice(0, 1)) : value;
    };
    const lock = JSON.parse(JSON.stringify(await readLock(), shortened));
    const packages = [{ ...lock.npm[0], bytes: 1000 }];
    await saveLock(lock, join(folder, "image.lock.json"));
    await writeBundleLock(
        { format: 1, items: [{ kind: "npm", name: lock.npm[0].name, packages }] },
        join(folder, "bundle.lock.json"),
    );
    await Promise.all([readLock(join(folder, "image.lock.json")), readBundleLock(join(folder, "bundle.lock.json"))]);
}

async function backup() {
    const places = ["src/classroom/backup/backup-file.ts", "src/backup/backup-file.ts"];
    if (!has(...places)) return;
    const { writeBackup } = await load(...places);
    const lessons = [{ id: "images/flask", files: new Map([["app.py", bytes("# mine")]]) }];
    const file = await writeBackup({ createdAt: now(), seed: "0123456789abcdef", lessons });
    writeFileSync(join(folder, "work.drydock-backup"), new Uint8Array(await file.arrayBuffer()));
}

/** A wrong answer, and an attempt at a drill that is under way, with a file. */
async function practice() {
    if (!has("src/course/practice/saved-history.ts")) return;
    const history = (await load("src/course/practice/saved-history.ts")).savedHistory();
    const answer = { kind: "question", lesson: "images/flask", item: "cache", outcome: "failed" };
    await history.merge([{ id: "5f0c9a31d2e47b68", at: now(), ...answer }]);
    const { writeBackup } = await load("src/classroom/backup/backup-file.ts");
    const practice = await (await load("src/classroom/backup/practice.ts")).backUpPractice(history);
    const file = await writeBackup({ createdAt: now(), seed: "0123456789abcdef", lessons: [], practice });
    writeFileSync(join(folder, "practice.drydock-backup"), new Uint8Array(await file.arrayBuffer()));

    const { DrillAttempts, newAttempt } = await load("src/course/practice/drill-attempts.ts");
    const [drill, attempt] = ["repairs/drill", newAttempt({ version: 1, variants: { cause: 3 } }, undefined, now())];
    new DrillAttempts().save(drill, attempt);
    const { attemptStorage } = await load("src/web/app/practice/attempt-storage.ts");
    const storage = await (await load("src/shared/storage/indexed-db.ts")).openIndexedDb();
    await attemptStorage(storage, drill, attempt.seed).workspace.put(drill, "notes.txt", bytes("the port?"));
}

/** A link, and what the browser has of it between the visitor's consent and the first boot. */
async function link() {
    if (!has("src/course/links/link.ts")) return;
    const files = [{ path: "run.sh", bytes: bytes("echo größe\n"), executable: true }];
    const workspace = { files, folders: ["data"], leftOut: [] };
    const content = { files: await (await load("src/course/links/inline-files.ts")).packFiles(workspace) };
    const hash = (await load("src/course/links/link.ts")).writeLink({ content, command: "./run.sh" });
    writeFileSync(join(folder, "link.txt"), hash);
    const id = "00112233445566ff";
    await (await load("src/web/app/links/pending-link.ts")).holdLink(id, { workspace, command: "./run.sh" });
    const { saveOpenedLink } = await load("src/shared/storage/opened-links.ts");
    saveOpenedLink({ id, digest: "0".repeat(64), title: "run.sh", address: "#/playground", at: now() });
}

/** In the playground: what a setup wrote, a deleted folder, a layout, and text and commands that were not saved. */
async function playground() {
    if (!has("src/course/workspace/trash/trash.ts")) return;
    const { createWorkspace } = await load("src/course/workspace/create-workspace.ts");
    const { FakeGuestFiles } = await load("tests/unit/course/workspace/fake-guest-files.ts");
    const storage = await (await load("src/shared/storage/indexed-db.ts")).openIndexedDb();
    const workspace = await createWorkspace({ lesson: "playground", start: {}, store: storage.workspace });
    const guest = new FakeGuestFiles();
    const detach = await workspace.attach(guest, { exec: async () => ({ code: 0, stdout: "secret\0" }) }); // readlink
    workspace.setups.follow(1, () => []);
    await workspace.setups.record("first", async () => guest.change("/workspace/seed.sql", "-- from the setup"));
    await workspace.idle();
    await workspace.remove("seed.sql");

    await workspace.write("old/secret", Uint8Array.of(0, 10, 255));
    await workspace.create("old/empty", "folder");
    guest.modes.set("/workspace/old/secret", 0o600);
    guest.links.add("/workspace/old/latest");
    await workspace.trash.remove("old");
    guest.links.clear();

    await workspace.write("tool", "a binary", { executable: true });
    await workspace.create("data", "folder");
    await workspace.idle();
    detach();
    workspace.unsaved.write([{ path: "tool", text: "größer", base: "a binary" }]);
    const commands = new (await load("src/web/app/checkpoints/unsaved-commands.ts")).UnsavedCommands();
    for (let number = 1; number <= 7; number++) commands.add("playground", `docker volume create v${number}`);
}

/** "Run all tests", with one item that passes and one that fails. */
async function projectRun() {
    if (!has("src/web/ui/project/project-view.svelte.ts")) return;
    const { ProjectView } = await load("src/web/ui/project/project-view.svelte.ts");
    const { msg } = await load("src/shared/i18n/message.ts");
    const text = msg("`{command}` failed.", { command: "docker run site" });
    const serve = { status: "failed", why: "`docker run site` failed.", text, log: "exec format error" };
    const run = { items: { build: { status: "passed" }, serve }, notes: ["A note."], noteTexts: ["A note."] };
    const listing = { entries: [{ kind: "file", path: "Dockerfile", size: 1 }], read: async () => bytes("#") };
    const workbench = {
        notices: { problem: console.error },
        listFiles: async () => listing,
        testProject: async () => run,
    };
    await new ProjectView(workbench, { lesson: { id: "projects/ship", version: 2 }, takeRun() {} }).runAll();
}

for (const step of [backup, work, push, settings, course, lenient, locks, practice, link, playground, projectRun])
    await step();
writeFileSync(join(folder, "browser.json"), `${toJson({ databases: await dumpDatabases(), localStorage: local })}\n`);
