// @vitest-environment happy-dom
import { render, screen, waitFor } from "@testing-library/svelte";
import { describe, expect, test } from "vitest";
import { DrydockError } from "../../../../src/shared/errors";
import { checkKinds } from "../../../../src/course/checks/registry";
import { packCourse } from "../../../../src/course/format/packaging/pack-course";
import { readSearchTexts } from "../../../../src/course/format/search-texts";
import { createFind } from "../../../../src/web/ui/search/find";
import { LessonSearch } from "../../../../src/web/ui/search/lesson-search.svelte";
import { marked } from "../../../../src/web/ui/search/marked";
import SearchDialog from "../../../../src/web/ui/search/SearchDialog.svelte";
import { expectAccessible } from "./accessible";

const files = import.meta.glob<string>("../../../../lessons/*/**/*", { query: "?raw", import: "default", eager: true });
const packed = packCourse(
    new Map(Object.entries(files).map(([path, text]) => [path.replace("../../../../", ""), text])),
    checkKinds,
);
const texts = readSearchTexts(JSON.parse(packed.files.get("lessons/search.json") as string));
const find = createFind(texts);

describe("search over the project's lessons", () => {
    test("finds a step by its title, by its prose and by a command", () => {
        expect(find("Build the image")[0]).toMatchObject({ lesson: "images/flask", step: "build" });
        expect(find("docker build")[0]).toMatchObject({ command: true, excerpt: expect.stringMatching(/^docker/) });
        expect(find("listens itself").map(({ lesson }) => lesson)).toContain("images/flask");
    });

    test("forgives a half-typed word and a misspelt one; all words must be there", () => {
        const flask = (query: string) => find(query).some(({ lesson }) => lesson === "images/flask");
        expect(flask("dockerf")).toBe(true);
        expect(flask("dokcerfile")).toBe(true);
        expect(find("flask zebra")).toEqual([]);
    });

    test("reads a question, swapped letters and an abbreviation", () => {
        expect(find("dokcer exec")[0]!.excerpt).toContain("docker exec");
        expect(find("k8s").length).toBeGreaterThan(10);
        expect(find("how does a saga work?")[0]!.title).toMatch(/saga/i);
    });

    test("tells no hint and no solution", () => {
        const all = texts.map(({ text, commands }) => `${text}\n${commands}`).join("\n");
        const { steps } = JSON.parse(packed.files.get("lessons/images/flask.json") as string) as { steps?: unknown };
        expect(steps).toBeUndefined();
        expect(all).not.toContain("#: save");
        expect(texts.every(text => !("hints" in text))).toBe(true);
    });
});

test("words are marked where they are, whatever characters they have", () => {
    expect(marked("Run a (b) here", ["(b)", "run"])).toEqual(["", "Run", " a ", "(b)", " here"]);
    expect(marked("nothing", [])).toEqual(["nothing"]);
});

describe("search dialog", () => {
    const source = {
        asked: 0,
        fail: false,
        searchable: async () => (source.asked++, [{ title: "", texts: answer() }]),
    };
    const answer = () => {
        if (source.fail) throw new DrydockError("lesson.unreachable", "It is not there.", "Look again.");
        return texts;
    };

    test("loads the words when it is first opened, and leads to the step", async () => {
        const search = new LessonSearch(source);
        render(SearchDialog, { search });
        expect(source.asked).toBe(0);
        search.shown = true;
        const field = await screen.findByRole("searchbox");
        await waitFor(() => expect(search.ready).toBe(true));
        search.query = "Build the image";
        await waitFor(() => expect(screen.getAllByRole("link").length).toBeGreaterThan(0));
        expect(screen.getAllByRole("link")[0]!.getAttribute("href")).toBe("#/images/flask/build");
        await expectAccessible(document.body);
        field.focus();
        field.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowDown", bubbles: true }));
        expect(document.activeElement).toBe(screen.getAllByRole("link")[0]);
        field.focus();
        field.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true }));
        await waitFor(() => expect(search.shown).toBe(false));
        search.shown = true;
        expect(source.asked).toBe(1);
    });

    test("stays in the open course, and names the course of each result elsewhere", async () => {
        const courses = [undefined, "remix"].map(id => ({
            id,
            title: id ?? "Drydock",
            texts: [{ lesson: id ? "@remix/a/b" : "a/b", title: "Volumes", text: "", commands: "" }],
        }));
        const search = new LessonSearch({ searchable: async () => courses });
        search.query = "volume";
        const foundAt = async (hash: string) => {
            location.hash = hash;
            search.shown = true;
            await waitFor(() => expect(search.ready).toBe(true));
            return search.found.map(({ lesson }) => [lesson, search.courseTitleOf(lesson)]);
        };
        expect(await foundAt("#/@remix/a/b")).toEqual([["@remix/a/b", undefined]]);
        expect(await foundAt("#/course")).toEqual([["a/b", undefined]]);
        expect(await foundAt("#/")).toEqual([
            ["a/b", "Drydock"],
            ["@remix/a/b", "remix"],
        ]);
    });

    test("says why it cannot search, and tries again when it is opened again", async () => {
        source.fail = true;
        const search = new LessonSearch(source);
        render(SearchDialog, { search });
        search.shown = true;
        await waitFor(() => expect(screen.getByRole("alert").textContent).toContain("It is not there. Look again."));
        source.fail = false;
        search.shown = false;
        search.shown = true;
        await waitFor(() => expect(search.ready).toBe(true));
    });
});
