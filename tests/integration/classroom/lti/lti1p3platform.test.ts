// @module-tag slow
// @debian python3-pip
import { beforeAll, expect, test } from "vitest";
import { allStudents } from "../../../../src/classroom/server/data/students";
import { PORTS } from "../../../class/small-site";
import { addLink, enter, pass } from "../../../lti/browser";
import { installPlatform, startPlatform } from "../../../lti/outside-platform";
import { openClass } from "../../../unit/classroom/server/test-class";

beforeAll(() => installPlatform("lti1p3platform"), 600_000);

test("lti1p3platform takes a link, launches it, shares its roster and gets the score", async () => {
    const server = await openClass({ now: Date.now });
    const lms = await startPlatform("lti1p3platform", server.url);
    await server.instructor.call("board/lms/save-platform", lms.registration);
    expect((await addLink(lms.url("start", { user: "Teacher" }), "part:basics")).text).toBe("Added: Basics");
    const ada = await enter(lms.url("start", { user: "Ada", link: "0" }));
    expect(ada.url).toBe(`${server.url}#/${PORTS}`);
    const { db } = server.classes.byId(ada.classId)!;
    await expect.poll(() => allStudents(db).map(({ name }) => name)).toEqual(["Ada", "Ben", "Cem"]);
    await pass(ada, PORTS, "port", "stop");
    await expect.poll(() => lms.get("scores")).toMatchObject([{ userId: "Ada", scoreGiven: 3, scoreMaximum: 4 }]);
});
