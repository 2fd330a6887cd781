import * as v from "valibot";
import { expect, test } from "vitest";
import { idFrom, newCourseId } from "../../../../src/course/format/new-ids";
import { name } from "../../../../src/course/format/schema/schema";

const titles = [
    "Docker для начинающих",
    "Docker: тома и сети",
    "容器入门",
    "网络",
    "الحاويات",
    "Straße",
    "Шаг ١",
    "?!",
];

test("different titles in any script give different, valid ids", () => {
    const ids = titles.map(title => idFrom(title, "step"));
    expect(new Set(ids).size).toBe(titles.length);
    expect(ids.filter(id => !v.is(name, id))).toEqual([]);
    expect(titles.map(title => idFrom(title.normalize("NFD"), "step"))).toEqual(ids);
});

test("a Latin title gives its words, and a number if they are taken", () => {
    expect(idFrom("Créer un `conteneur`!", "step")).toBe("creer-un-conteneur");
    expect(idFrom("Run", "step", id => ["run", "run-2"].includes(id))).toBe("run-3");
    expect(idFrom("word ".repeat(30), "step")).toBe(Array(8).fill("word").join("-"));
});

test("two courses never get the same id, even with one title", () => {
    const ids = [...titles, ...titles, "Docker basics", "Docker basics"].map(newCourseId);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids.filter(id => !v.is(name, id))).toEqual([]);
    expect(ids.at(-1)).toMatch(/^docker-basics-/);
});
