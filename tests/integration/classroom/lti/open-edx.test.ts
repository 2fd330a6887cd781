// @module-tag slow
// @debian python3-pip
import { beforeAll, expect, test } from "vitest";
import { allStudents } from "../../../../src/classroom/server/data/students";
import { PORTS } from "../../../class/small-site";
import { addLink, enter, pass } from "../../../lti/browser";
import { installPlatform, startPlatform } from "../../../lti/outside-platform";
import { openClass } from "../../../unit/classroom/server/test-class";

beforeAll(() => installPlatform("open-edx"), 600_000);

// In the second mode, the tool creates the column.
test.each(["declarative", "programmatic"])(
    "Open edX's LTI consumer takes a link, launches it, shares its roster and publishes the grade (%s)",
    { timeout: 300_000 },
    async mode => {
        const server = await openClass({ now: Date.now });
        const lms = await startPlatform("open-edx", server.url, mode);
        await server.instructor.call("board/lms/save-platform", lms.registration);
        expect((await addLink(lms.url("start", { user: "Teacher" }), `lesson:${PORTS}`)).status).toBe(200);
        const ada = await enter(lms.url("start", { user: "Ada", link: "0" }));
        expect(ada.url).toBe(`${server.url}#/${PORTS}`);
        expect((await enter(lms.url("start", { user: "Moderator", link: "0" }))).url).toBe(ada.url);
        const { client: board } = await enter(lms.url("start", { user: "Teacher", link: "0" }));
        await board.call("board/lms/read-roster", {});
        // by default its roster has no names
        const names = allStudents(server.classes.byId(ada.classId)!.db).map(({ name }) => name);
        expect(names).toEqual(["Ada", "Moderator", expect.stringMatching(/^User /)]);

        await pass(ada, PORTS, "port");
        await expect.poll(() => lms.get("grades")).toEqual({ Ada: 2 / 3 });
        await pass(ada, PORTS, "stop");
        await expect.poll(() => lms.get("grades")).toEqual({ Ada: 1 });
        // it refuses a timestamp that it has seen
        const counts = async (): Promise<object> => (await board.call("board/lms/course", {})).counts;
        await expect.poll(counts).toEqual({ sent: 1 });
        await board.call("board/lms/resend", { all: true });
        await expect.poll(counts).toEqual({ sent: 1 });
    },
);
