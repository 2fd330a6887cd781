// @vitest-environment happy-dom
import { cleanup, render, screen } from "@testing-library/svelte";
import { describe, expect, test } from "vitest";
import { Store } from "../../../../../src/shared/state/store";
import { KeptValues } from "../../../../../src/shared/storage/saved-values";
import { Settings } from "../../../../../src/web/ui/common/settings.svelte";
import { LessonSearch } from "../../../../../src/web/ui/search/lesson-search.svelte";
import type { CourseListState } from "../../../../../src/web/ui/course-pages/course-list";
import Pages from "../../../../../src/web/ui/course-pages/Pages.svelte";
import { expectAccessible } from "../accessible";
import { courseOnShow as course, lessonOnShow } from "./course-on-show";

const list = (state: Partial<CourseListState>) =>
    Object.assign(
        new Store<CourseListState>({
            loading: false,
            courses: [],
            last: undefined,
            troubles: [],
            told: "",
            ...state,
        }),
        {
            loads: 0,
            load: async () => void made!.loads++,
            files: [] as Blob[],
            removed: [] as string[],
            open: async (file: Blob) => void made!.files.push(file),
            remove: async (id: string) => void made!.removed.push(id),
            searchable: async () => [],
        },
    );
let made: ReturnType<typeof list> | undefined;

function shown(state: Partial<CourseListState>, hash = "#/") {
    location.hash = hash;
    made = list(state);
    const settings = new Settings(new KeptValues(() => undefined));
    render(Pages, { list: made, search: new LessonSearch(made), settings });
    return made;
}

describe("start page", () => {
    test("says of each course what it is, how long it takes, how far one is and what it needs", async () => {
        const list = shown({
            courses: [course({}, true, false, false), course({ id: undefined, title: "Own" }, false)],
        });
        expect(list.loads).toBe(1);
        const text = screen.getByRole("article", { name: "The lab" }).textContent!.replace(/\s+/g, " ");
        for (const words of [
            "What it is.",
            "1 part · 3 lessons · 30 minutes",
            "1 of 3 finished",
            "Images 1 of 3",
            "Needs a device with at least 2 GB of memory.",
        ])
            expect(text).toContain(words);
        expect(document.activeElement?.textContent).toBe("Courses");
        await expectAccessible(document.body);
    });

    test("leads to the playground, which belongs to no course", () => {
        shown({});
        const region = screen.getByRole("region", { name: "Playground" });
        expect(region.querySelector("a")?.getAttribute("href")).toBe("#/playground");
        const link = screen.getByRole("link", { name: "Kubernetes playground" });
        expect(link.getAttribute("href")).toBe("#/playground/kubernetes");
        expect(link.parentElement?.textContent).toContain("1024 MB of memory");
    });

    test("leads back to the step where the student was", () => {
        const begun = lessonOnShow("@lab/images/1", 1);
        const [part] = course({}, true).parts;
        shown({ courses: [course({ parts: [{ ...part!, lessons: [...part!.lessons, begun] }] })], last: begun.id });
        const region = screen.getByRole("region", { name: "Continue where you left off" });
        expect(region.textContent).toMatch(/step 2 of 2:\s+Step two/);
        expect(region.querySelector("a")?.getAttribute("href")).toBe("#/@lab/images/1/two");
        expect(screen.queryByRole("link", { name: "Continue" })).toBeNull(); // it would be the same once more
    });

    test("after a finished lesson it leads to the next, and after the last one nowhere", () => {
        shown({ courses: [course({}, true, false)], last: "@lab/images/0" });
        const region = screen.getByRole("region", { name: "Continue with the next lesson" });
        expect(region.querySelector("a")?.getAttribute("href")).toBe("#/@lab/images/1");
        cleanup();
        shown({ courses: [course({}, true, true)], last: "@lab/images/0" });
        expect(screen.queryByRole("region", { name: /^Continue/ })).toBeNull();
    });

    test.each([
        ["Start", "@lab/images/0", [false, false]],
        ["Continue", "@lab/images/1", [true, false]],
        ["Open again", "@lab/images/0", [true, true]],
    ])("%s leads to %s", (words, lesson, finished) => {
        shown({ courses: [course({}, ...finished)] });
        expect(screen.getByRole("link", { name: words }).getAttribute("href")).toBe(`#/${lesson}`);
    });

    test("a course that could not be loaded is told, the others are there", () => {
        shown({ courses: [course({}, false)], troubles: [{ message: "It broke.", advice: "Do this." }] });
        expect(screen.getByRole("alert").textContent).toContain("It broke. Do this.");
        expect(screen.getByRole("article", { name: "The lab" })).toBeDefined();
    });

    test("a file is opened by choosing or dropping it; a course from a file can be removed, no other one can", async () => {
        const list = shown({
            courses: [course({ kept: true }, false), course({ id: "served", title: "Served" }, false)],
        });
        const file = new File(["x"], "lab.drydock");
        const chooser = screen.getByLabelText<HTMLInputElement>("A packed course");
        Object.defineProperty(chooser, "files", { value: [file] });
        chooser.dispatchEvent(new Event("change", { bubbles: true }));
        const drop = Object.assign(new Event("drop", { bubbles: true }), { dataTransfer: { files: [file] } });
        screen.getByRole("main").dispatchEvent(drop);
        expect(list.files).toEqual([file, file]);
        expect(screen.getAllByRole("button", { name: /^Remove/ })).toHaveLength(1);
        screen.getByRole("button", { name: "Remove The lab" }).click();
        expect(list.removed).toEqual(["lab"]);
        expect(document.activeElement?.textContent).toBe("Courses");
    });

    test("what a course says is shown as text", () => {
        shown({ courses: [course({ title: "<b>T</b>", summary: "<img src=x onerror=alert(1)>" }, false)] });
        expect(document.querySelector("article img, article h2 b")).toBeNull();
        expect(screen.getByRole("article").querySelector("h2")!.textContent).toBe("<b>T</b>");
    });
});
