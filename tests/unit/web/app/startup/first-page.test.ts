import { beforeEach, describe, expect, test, vi } from "vitest";
import { noteLastLesson } from "../../../../../src/web/app/startup/last-lesson";
import { wantsStartPage } from "../../../../../src/web/app/startup/first-page";
import {
    addressOf,
    addressOfExam,
    addressOfPage,
    parseAddress,
    parsePageAddress,
} from "../../../../../src/web/ui/routes/address";

const config = (courses?: string[]) => Promise.resolve(new Response(JSON.stringify({ courses })));

beforeEach(() => {
    const kept = new Map<string, string>();
    vi.stubGlobal("localStorage", {
        getItem: (key: string) => kept.get(key) ?? null,
        setItem: (key: string, text: string) => void kept.set(key, text),
        removeItem: (key: string) => void kept.delete(key),
    });
});

describe("an address that names no lesson", () => {
    test("gives a newcomer the first lesson, and leads who comes back to where they were", async () => {
        expect(await wantsStartPage("", config())).toBe(false);
        noteLastLesson("images/flask");
        expect(await wantsStartPage("", config())).toBe(true);
    });

    test("means the start page on a class server, also for a newcomer", async () => {
        expect(await wantsStartPage("", Promise.resolve(Response.json({ class: true })))).toBe(true);
    });

    test("means the list of courses where there are several, and the page that it names", async () => {
        expect(await wantsStartPage("", config(["mine"]))).toBe(true);
        for (const hash of ["#/", "#/course", "#/@mine/record"])
            expect(await wantsStartPage(hash, config())).toBe(true);
    });
});

test("addresses of lessons and of pages outside them are told apart, in any course", () => {
    for (const course of [undefined, "mine"])
        for (const page of ["course", "record"] as const) {
            const hash = addressOfPage(page, course);
            expect(parsePageAddress(hash)).toEqual({ page, course });
            expect(parseAddress(hash)).toBeUndefined();
        }
    const exam = "0123456789abcdef";
    expect(parsePageAddress(addressOfExam(exam))).toEqual({ page: "exam", exam });
    expect(parseAddress(addressOfExam(exam))).toBeUndefined();
    expect(parseAddress(addressOf("exam/first"))?.lesson).toBe("exam/first");
    const lesson = addressOf("@mine/images/flask", "build");
    expect(parseAddress(lesson)).toEqual({ lesson: "@mine/images/flask", step: "build" });
    expect(parsePageAddress(lesson)).toBeUndefined();
    expect(parsePageAddress(addressOf("course/first"))).toBeUndefined();
});
