/** Kills a class server while students write, and compares what it has afterwards with what it acknowledged. */
import { randomBytes, randomInt } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { DrydockError } from "../../src/shared/errors";
import { spawnClass, type ClassProcess } from "./class-process";
import { base64, clientOf, join, progressIn, typed } from "./students";

export interface KillFigures {
    acknowledged: number;
    /** Acknowledged saves that are missing, or saves of which only a part is there. */
    lost: number;
}

interface Writer {
    token: string;
    /** Saves are numbered. Each passes a step, adds a transcript entry and replaces a file, all with its number. */
    acknowledged: number[];
    next: number;
}

const WRITERS = 8;
/** Saves go to one lesson after another, to stay within the limits of each. */
const SAVES_PER_LESSON = 200;

const lessonOf = (save: number): string => `kills/lesson-${Math.floor(save / SAVES_PER_LESSON)}`;

async function writeUntilKilled(server: ClassProcess, writer: Writer, onSaved: () => void): Promise<void> {
    const client = clientOf(server, writer.token);
    let base: string | null | undefined;
    for (;;) {
        const save = writer.next;
        const lesson = lessonOf(save);
        try {
            if (base === undefined || save % SAVES_PER_LESSON === 0)
                base = (await client.call("load", { lesson })).files[0]?.revision ?? null;
            // Large enough that a commit spans many pages, and that the log is checkpointed often.
            const content = base64(Buffer.concat([Buffer.from(`${save}\n`), randomBytes(randomInt(100_000))]));
            const { files } = await client.call("save", {
                lesson,
                progress: { progress: progressIn(lesson, { [`step-${save}`]: save }), base: null },
                transcript: [typed(`echo ${save}`, save)],
                files: [{ path: "latest", content, base }],
            });
            if (files[0]?.status !== "saved") throw new Error(`the file was not saved: ${JSON.stringify(files)}`);
            base = files[0].revision;
            writer.acknowledged.push(writer.next++);
            onSaved();
        } catch (thrown) {
            const code = thrown instanceof DrydockError ? thrown.code : undefined;
            if (code === "class.unreachable") return;
            if (code !== "class.too-fast") throw thrown;
        }
    }
}

async function countLost(server: ClassProcess, writer: Writer, saves: readonly number[]): Promise<number> {
    const client = clientOf(server, writer.token);
    let lost = 0;
    for (const lesson of new Set([...saves, writer.next].map(lessonOf))) {
        const { progress, transcript } = await client.call("load", { lesson });
        const passed = Object.values(progress?.progress.passed ?? {}).map(pass => pass.at);
        const [file] = (await client.call("files", { lesson, paths: ["latest"] })).files;
        const inFile = file ? Number.parseInt(Buffer.from(file.content, "base64").toString("latin1")) : -1;
        lost += saves.filter(save => lessonOf(save) === lesson && !passed.includes(save)).length;
        const isWhole = transcript.map(entry => entry.at).join() === passed.join() && inFile === (passed.at(-1) ?? -1);
        if (!isWhole) lost++;
    }
    return lost;
}

/** The server verifies its database at each start, and would refuse a damaged one. */
export async function killWhileWriting(command: string[], data: string, kills: number): Promise<KillFigures> {
    let server = await spawnClass(command, data);
    try {
        const writers: Writer[] = [];
        for (let index = 0; index < WRITERS; index++)
            writers.push({ token: (await join(server, `Student ${index}`)).token, acknowledged: [], next: 0 });
        let lost = 0;
        for (let kill = 1; kill <= kills; kill++) {
            const checked = writers.map(writer => writer.acknowledged.length);
            let left = randomInt(5, 120);
            let writing!: Promise<unknown[]>;
            const enough = new Promise<void>(resolve => {
                writing = Promise.all(
                    writers.map(one => writeUntilKilled(server, one, () => --left <= 0 && resolve())),
                );
            });
            if (await Promise.race([enough, writing]))
                throw new Error(`the server exited by itself: ${server.errors()}`);
            await delay(randomInt(25)); // or the kill would always come just after a commit
            await server.stop("SIGKILL");
            await writing;
            server = await spawnClass(command, data);
            for (const [index, writer] of writers.entries())
                lost += await countLost(server, writer, writer.acknowledged.slice(kill === kills ? 0 : checked[index]));
        }
        return { acknowledged: writers.reduce((sum, one) => sum + one.acknowledged.length, 0), lost };
    } finally {
        await server.stop();
    }
}
