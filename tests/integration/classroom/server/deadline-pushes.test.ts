// @module-tag slow
/** A whole class pushes at the deadline, to a server in a process of its own. */
import { randomBytes } from "node:crypto";
import pLimit from "p-limit";
import { expect, onTestFinished, test } from "vitest";
import { writePackage } from "../../../../src/course/format/packaging/course-package";
import { peakMemory } from "../../../bench/processes";
import { smallClass, spawnClass } from "../../../class/class-process";
import { commit, git, PROJECT, projectSources } from "../../../class/project-course";
import { clientOf, join } from "../../../class/students";
import { cloneFor, submitted } from "../../../unit/classroom/server/projects/project-class";
import { temporaryFolder } from "../../../unit/classroom/server/test-class";

const STUDENTS = 100;
const MEGABYTES = 5;

test("100 pushes of 5 MB at once are all submitted, and are never all in memory", { timeout: 900_000 }, async () => {
    const server = await spawnClass(await smallClass(temporaryFolder()), temporaryFolder());
    onTestFinished(async () => void (await server.stop()));
    const instructor = clientOf(server, server.secret);
    const content = Buffer.from(await writePackage(new Map(Object.entries(projectSources)))).toString("base64");
    await instructor.call("board/publish-course", { content, confirmed: true });
    await instructor.call("board/assign", { lesson: PROJECT, due: null });
    const work = await pLimit(4).map(Array(STUDENTS).keys(), async index => {
        const student = await join(server, `Student ${index}`);
        const folder = await cloneFor(server, student);
        // the students' computers would not share the server's cores
        await git(folder, ["config", "core.compression", "0"]);
        return { student, folder, id: await commit(folder, { data: randomBytes(MEGABYTES << 20) }) };
    });

    const [began, memoryBefore] = [Date.now(), peakMemory(server.pid)];
    await Promise.all(work.map(({ folder }) => git(folder, ["push"])));
    const [seconds, memory] = [(Date.now() - began) / 1_000, peakMemory(server.pid)];
    let latest = began;
    for (const { student, id } of work) {
        const submission = (await submitted(student))!;
        expect(submission.commit).toBe(id);
        latest = Math.max(latest, submission.at);
    }
    console.log({ seconds, lastPushBeganAfter: (latest - began) / 1_000, memoryBefore, memory });
    expect(memory - memoryBefore).toBeLessThan((STUDENTS * MEGABYTES) / 2);
    expect(server.errors()).toBe("");
});
