/** Runs a release's class server, and keeps its data folder with what its routes then returned. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { has, load } from "./tree.mjs";

const { startClass } = await load("src/classroom/server/start.ts", "src/class-server/start.ts");
const { randomToken } = await load("src/classroom/api/codes.ts");
const { writeSmallSite, PORTS: lesson, REPAIR } = await load("tests/class/small-site.ts");
const {
    base64,
    clientOf,
    failedCheck,
    join: joinClass,
    progressIn,
    typed,
    watchBoard,
} = await load("tests/class/students.ts");

const out = join(process.argv[3], "class");
const scratch = mkdtempSync(join(tmpdir(), "drydock-class-"));
const [data, dist] = [join(scratch, "data"), writeSmallSite(join(scratch, "site"))];
const now = Date.UTC(2027, 0, 11, 9);
const room = await startClass({
    data,
    roster: {
        name: "roster.csv",
        content: Buffer.from("Name,Email\nZoë Lind,zoe@example.edu\nAl Roe,al@example.edu\n"),
    },
    addresses: ["http://lab.test/"],
    server: { host: "127.0.0.1", port: 0, dist, image: join(dist, "vm") },
    tell: console.error,
    now: () => now,
});
const instructor = clientOf(room, room.secret);
const { entries } = await clientOf(room).call("roster", { joinCode: room.joinCode });
const { client, token, personalCode, view } = await joinClass(room, { entry: entries[0].entry });
await instructor.call("board/assign", { lesson, due: now - 1 });
await client.call("save", {
    lesson,
    progress: { progress: progressIn(lesson, { port: now }, { hintsShown: { port: 1 } }), base: null },
    files: [{ path: "notes.txt", content: base64("my notes"), base: null }],
    transcript: [typed("docker ps", 1), failedCheck("stop", 2)],
});
const recording = { seed: view.seed, version: 1, events: [{ kind: "command", at: 1, terminal: 1, text: "ls" }] };
await client.call("recording", { lesson: REPAIR, recording });
await client.call("hand", { hand: { lesson, step: "stop", message: "Help" } });
await client.call("report", { id: "1".repeat(32), lesson, step: "stop", message: "It is stopped", results: [] });
const override = { passed: true, points: 0.5, note: "Nearly" };
await instructor.call("board/override", { student: view.student, lesson, step: "stop", override });

/** A second student has a conversation and a practice history. */
async function helpAndPractice() {
    const { answered } = await load("tests/class/practice.ts");
    const al = await joinClass(room, { entry: entries[1].entry });
    await al.client.call("hand", { hand: { lesson, step: null, message: "Which port?" } });
    await instructor.call("board/reply", { student: al.view.student, token: randomToken(), text: "Try 8080." });
    await instructor.call("board/announce", { section: null, token: randomToken(), text: "Welcome." });
    const inbox = await al.client.call("inbox", {});
    await client.call("read-inbox", { message: 0, announcement: inbox.announcements[0].id });
    const practice = await al.client.call("practice", { entries: [answered("port", "failed", now)], cursor: null });
    return { token: al.token, inbox, practice: practice.entries };
}
const second = has("src/classroom/api/practice.ts") ? await helpAndPractice() : undefined;

const watched = await watchBoard(room);
watched.stop();
const download = async route => Buffer.from(await (await instructor.download(route, {})).content.arrayBuffer());
const expected = {
    token,
    personalCode,
    secret: room.secret,
    board: watched.board,
    work: await client.call("load", { lesson }),
    gradebook: String(await download("board/gradebook")),
    recording,
    second,
};
function keep(folder, names) {
    mkdirSync(join(out, folder), { recursive: true });
    for (const name of names) writeFileSync(join(out, folder, `${name}.gz`), gzipSync(readFileSync(join(data, name))));
}
keep("running", ["class.sqlite", "class.sqlite-wal"]);
await room.close();
keep("stopped", ["class.sqlite"]);
writeFileSync(join(out, "expected.json"), `${JSON.stringify(expected, undefined, 4)}\n`);
rmSync(scratch, { recursive: true });
