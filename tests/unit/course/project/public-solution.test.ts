import { expect, test } from "vitest";
import { readCatalog } from "../../../../src/classroom/verify/catalog";
import { hasPublicSolution } from "../../../../src/course/project/public-solution";
import { reuseOwnCourse } from "../../authoring/cached-course";

reuseOwnCourse();

test("Drydock's projects have public solutions, also in a remix, and nobody else's", async () => {
    const catalog = await readCatalog([]);
    catalog.find("projects/ship"); // parses Drydock's own course
    const { lessons } = catalog;
    const projects = lessons.filter(({ project }) => project);
    expect(lessons.filter(hasPublicSolution)).toEqual(projects);
    const { id, title } = projects[0]!;
    expect(hasPublicSolution({ id: `@remix/${id}`, title })).toBe(true);
    expect(hasPublicSolution({ id: `@own/${id}`, title: "Our first project" })).toBe(false);
});
