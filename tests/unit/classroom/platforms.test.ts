import { expect, test } from "vitest";
import { projectFiles } from "../../../src/authoring/lint/project-skeleton";
import { PLATFORM_RESULTS } from "../../../src/classroom/platforms/results";
import { scoreRun } from "../../../src/classroom/platforms/scored-run";
import { checkKinds } from "../../../src/course/checks/registry";
import { parseLesson } from "../../../src/course/format/parse/parse-lesson";

const lesson = parseLesson(
    "site",
    new Map(Object.entries(projectFiles("work/site", "A site"))),
    checkKinds,
    "",
).lesson!;
const hidden = lesson.steps.find(({ hiddenItem }) => hiddenItem)!.id;
const { gradescope, prairielearn } = PLATFORM_RESULTS;

const scored = (serve: "passed" | "review") =>
    scoreRun(lesson, {
        items: {
            build: { status: "passed" },
            serve: { status: serve },
            [hidden]: { status: "failed", title: "It does not run as root", why: "It runs as root." },
        },
        notes: [],
    });

test("each item has its title, points, maximum and visibility", () => {
    expect(scored("passed")).toMatchObject({
        points: 60,
        possible: 80,
        items: {
            serve: { title: "It serves the site", points: 40, maximum: 40, visibility: "visible" },
            [hidden]: { title: "It does not run as root", points: 0, maximum: 20, visibility: "hidden" },
        },
        untested: { report: { maximum: 20 } },
    });
});

test("neither platform shows students a hidden item's reason", () => {
    expect(gradescope(scored("passed"))).toMatchObject({
        score: 60,
        tests: [{ score: 20, max_score: 20 }, { visibility: "visible" }, { score: 0, visibility: "after_published" }],
    });
    expect(prairielearn(scored("passed"))).toMatchObject({ gradable: true, score: 0.75 });
    expect(JSON.stringify(prairielearn(scored("passed")))).not.toContain("root");
});

test("a held item is never a plain zero", () => {
    const run = scored("review");
    expect(run).toMatchObject({ points: 20, held: 40, items: { serve: { points: null } } });
    const { tests, ...whole } = gradescope(run) as { tests: object[] };
    expect(tests[1]).not.toHaveProperty("score");
    expect(whole).toMatchObject({ output: expect.stringContaining("not final"), extra_data: { needs_review: true } });
    expect(prairielearn(run)).toMatchObject({ gradable: false });
    expect(prairielearn(run)).not.toHaveProperty("score");
});
