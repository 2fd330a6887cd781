import { expect, test } from "vitest";
import { edited, writeCourse } from "../../../class/edited-course";
import { launch } from "../../../lti/browser";
import { FakeLms } from "./fake-lms";

test("the picker says which lessons and parts have a public solution", async () => {
    const lms = await FakeLms.open();
    const { currentLessons } = lms.server.classes.main.catalog;
    const ship = { id: "projects/ship", title: "Project: ship an application", part: "Projects" };
    writeCourse(lms.server.site, edited(currentLessons, { [currentLessons[0]!.id]: ship }));
    const { text } = await launch(lms.startPicker());
    expect(text.match(/public solution/g)).toHaveLength(2);
    expect(text).toMatch(/ship an application[^]{0,80}points?, public solution/);
});
