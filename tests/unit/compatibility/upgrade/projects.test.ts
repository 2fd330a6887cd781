import { readFileSync, writeFileSync } from "node:fs";
import { join as joinPath } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import type { OwnWork } from "../../../../src/classroom/api/projects";
import { git, PROJECT as lesson } from "../../../class/project-course";
import { clientOf, join } from "../../../class/students";
import { cloneFor, confirmAll, DAY, options, ownWork, push } from "../../classroom/server/projects/project-class";
import { openClass, temporaryFolder } from "../../classroom/server/test-class";
import { fixture, releasesWith } from "../releases";

interface Expected {
    now: number;
    gradebook: string;
    students: Record<string, { token: string; work: OwnWork }>;
}

async function openReleased(release: string) {
    const read = (name: string) => readFileSync(fixture(release, `project-class/${name}`));
    const expected = JSON.parse(String(read("expected.json"))) as Expected;
    const data = temporaryFolder();
    writeFileSync(joinPath(data, "class.sqlite"), gunzipSync(read("class.sqlite.gz")));
    // the second start reads what the migration wrote
    const room = await (await openClass({ ...options, data }, { now: expected.now })).downUntil(expected.now);
    const as = (name: string) => ({ client: clientOf(room, expected.students[name]!.token) });
    const gradebook = async () => (await room.instructor.download("board/gradebook", {})).content.text();
    return { room, expected, as, gradebook };
}

test.each(releasesWith("project-class"))(
    "a project of %s keeps its teams, commits, marks and feedback",
    async release => {
        const { room, expected, as, gradebook } = await openReleased(release);
        expect(await gradebook()).toBe(expected.gradebook);
        for (const [name, { work }] of Object.entries(expected.students)) {
            const { repository, feedback } = await ownWork(as(name));
            expect(repository).toMatchObject(work.repository!);
            // Cem joined after the release, and had a mark without feedback
            // that release gave no ids
            const items = feedback?.items.map(({ id: _, ...item }) => item);
            expect(feedback && { ...feedback, items }).toEqual(
                name === "Cem" ? expected.students.Ada!.work.feedback : work.feedback,
            );
        }
        const { commit } = expected.students.Ada!.work.repository!.submission!;
        expect(await git(await cloneFor(room, as("Ben")), ["rev-parse", "HEAD~"])).toBe(commit);
        const { events } = await room.instructor.call("board/mark-history", { student: 1, lesson });
        expect(events.map(({ by, change }) => `${by} ${change.kind}`)).toEqual([
            "Ada submission",
            "Instructor marked",
            "Instructor release",
        ]);
    },
);

test("after an upgrade from 239c03a3, a released mark stays through new due dates, pushes and a withdrawal", async () => {
    const { room, expected, as, gradebook } = await openReleased("239c03a3");
    const { instructor } = room;
    await instructor.call("board/assign", { lesson, due: expected.now + DAY });
    await push(await cloneFor(room, as("Dee")), { better: "" });
    expect(await gradebook()).toBe(expected.gradebook);
    await instructor.call("board/release", { lesson, released: false });
    await push(await cloneFor(room, as("Ada")), { better: "" });
    for (const name of ["Ada", "Dee"])
        expect((await ownWork(as(name))).repository).toMatchObject({
            submission: { commit: expected.students[name]!.work.repository!.submission!.commit },
            isLocked: true,
        });
});

test("after an upgrade from 239c03a3, only those who have yet to join need confirming", async () => {
    const { room } = await openReleased("239c03a3");
    const { groups } = await room.instructor.call("board/roster-teams", {});
    expect(groups).toMatchObject([
        {
            name: "Green",
            team: { name: "Green", section: "B" },
            members: [{ isMoved: false }, { name: "Gus", isMoved: true }],
        },
    ]);
    const gus = await join(room, (await room.snapshot()).settings.roster.at(-1)!);
    await confirmAll(room);
    expect((await ownWork(gus)).repository).toMatchObject({ team: "Green", members: ["Eli", "Gus"] });
});
