/** Final feedback says what a test found, and nothing about trying again. */
import { expect, test } from "vitest";
import { submittedEvidence } from "../../../../src/classroom/grades/marking/assessment";
import { feedbackOf } from "../../../../src/classroom/grades/marking/feedback";
import { markLesson } from "../../../../src/classroom/grades/marking/mark";
import type { Outline } from "../../../../src/classroom/outline/outline";

const lesson: Outline = {
    id: "a/b",
    title: "B",
    version: 1,
    challenge: false,
    project: true,
    steps: [{ id: "serve", title: "It serves", points: 5 }],
};

test.for([
    [
        "The container web.1 sends no response (timed out). Wait and check again; if nothing changes, run `docker restart web.1`. Its last lines of output are below.",
        "The container web.1 sends no response (timed out). Its last lines of output are below.",
    ],
    [
        "Nothing responds on port 80. Its last lines of output are below: if they say that it is starting, check again in a moment; otherwise fix the error that they report.",
        "Nothing responds on port 80. Its last lines of output are below.",
    ],
    ["It is running. Wait until it has exited, then check again: `docker wait web` tells you when.", "It is running."],
    ["No reply. Try again.", "No reply."],
    ["Check again.", undefined],
    [
        'The page says "Busy. Check again later." instead.\nIt must say `hello`',
        'The page says "Busy. Check again later." instead.\nIt must say `hello`',
    ],
])("the reason %j", ([why, expected]) => {
    const run = { items: { serve: { status: "failed" as const, why: why! } }, notes: [] };
    const rest = {
        received: {},
        outages: [],
        due: null,
        overrides: {},
        flags: [],
        decisions: {},
        isExam: false,
        accepted: [],
    };
    const mark = markLesson(lesson, { ...submittedEvidence(lesson, run, 0), ...rest }, { late: "count" });
    expect(feedbackOf(lesson, mark, { run, comments: {}, assessment: undefined }).items[0]!.result!.why).toBe(expected);
});
