// @module-tag slow
// @debian python3-pip
import { randomInt } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import type { ClassClient } from "../../../../src/classroom/api/client";
import { smallClass, spawnClass } from "../../../class/class-process";
import { PORTS } from "../../../class/small-site";
import { clientOf } from "../../../class/students";
import { addLink, enter, pass, type Entered } from "../../../lti/browser";
import { startPlatform, type ReceivedScore } from "../../../lti/outside-platform";
import { temporaryFolder } from "../../../unit/classroom/server/test-class";

const KILLS = 50;
const STUDENTS = 10;
const OUTAGE = { from: 20, to: 30 };

test(
    "with the server killed 50 times and the platform down for 10 of them, no grade is lost or out of order",
    { timeout: 900_000 },
    async () => {
        const [command, data] = [await smallClass(temporaryFolder()), temporaryFolder()];
        let server = await spawnClass(command, data);
        onTestFinished(async () => void (await server.stop()));
        const lms = await startPlatform("lti1p3platform", server.url);
        await clientOf(server, server.secret).call("board/lms/save-platform", lms.registration);
        await addLink(lms.url("start", { user: "Teacher" }), `lesson:${PORTS}`);
        const teacher = await enter(lms.url("start", { user: "Teacher", link: "0" }));
        const students: (Entered & { user: string; cents: number; passed: number })[] = [];
        for (const user of Array.from({ length: STUDENTS }, (_, index) => `Student ${index}`))
            students.push({ ...(await enter(lms.url("start", { user, link: "0" }))), user, cents: 0, passed: 0 });
        const as = ({ classId: id, credential }: Entered): ClassClient => clientOf({ ...server, id }, credential);
        const scores = (): Promise<ReceivedScore[]> => lms.get("scores");

        /** Marks only rise, so a lower one after a higher one is out of order. */
        async function raise(one: (typeof students)[number], kill: number): Promise<void> {
            if (kill === 5 * students.indexOf(one) + 1) {
                await pass({ client: as(one) }, PORTS, "stop");
                one.passed = 1;
            }
            const override = { passed: true, points: ++one.cents / 100, note: "More." };
            await as(teacher).call("board/override", { student: one.student!, lesson: PORTS, step: "port", override });
        }

        async function allArrive(): Promise<void> {
            const latest = async (): Promise<object> =>
                Object.fromEntries((await scores()).map(score => [score.userId, Math.round(100 * score.scoreGiven)]));
            const acknowledged = Object.fromEntries(students.map(one => [one.user, one.cents + 100 * one.passed]));
            await expect.poll(latest, { timeout: 120_000 }).toEqual(acknowledged);
        }

        for (let kill = 1; kill <= KILLS; kill++) {
            if (kill === OUTAGE.from + 1) await lms.setDown(true);
            for (let round = 0; round < 2; round++) await Promise.all(students.map(one => raise(one, kill)));
            await delay(randomInt(40)); // so that the kills hit all stages of a delivery
            expect([await server.stop("SIGKILL"), server.errors()]).toEqual([null, ""]);
            server = await spawnClass(command, data);
            if (kill === OUTAGE.to) {
                await expect
                    .poll(async () => (await as(teacher).call("board/lms/course", {})).counts)
                    .toEqual({ waiting: STUDENTS });
                await lms.setDown(false);
            }
            // before the next change, which would hide a loss
            if (kill <= OUTAGE.from || kill >= OUTAGE.to) await allArrive();
        }

        const received = await scores();
        for (const { user } of students) {
            const own = received.filter(score => score.userId === user);
            const [marks, times] = [own.map(score => score.scoreGiven), own.map(score => score.timestamp)];
            expect(marks).toEqual(marks.toSorted((one, other) => one - other));
            expect(times).toEqual([...new Set(times)].sort());
        }
        const repeated = received.length - new Set(received.map(score => `${score.userId} ${score.scoreGiven}`)).size;
        console.log(`${received.length} scores arrived, ${repeated} of them a second time.`);
    },
);
