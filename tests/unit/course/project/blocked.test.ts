import { expect, test } from "vitest";
import { projectFiles } from "../../../../src/authoring/lint/project-skeleton";
import { checkKinds } from "../../../../src/course/checks/registry";
import { parseLesson } from "../../../../src/course/format/parse/parse-lesson";
import { blocked } from "../../../../src/course/project/run-rubric";

test("an item that needs a hidden one names it by its own title", () => {
    const lesson = parseLesson(
        "01-work/01-site",
        new Map(Object.entries(projectFiles("work/site", "A web site"))),
        checkKinds,
        "",
    ).lesson!;
    const hidden = lesson.steps.find(step => step.hiddenItem)!;
    const result = blocked({ ...hidden, needs: [hidden.id] }, lesson, { [hidden.id]: { status: "failed" } });
    expect(result?.why).toBe('It needs "It does not run as root", which did not pass.');
});
