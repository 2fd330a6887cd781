import * as v from "valibot";
import { describe, expect, test } from "vitest";
import { fetchAbout } from "../../../../src/classroom/api/client";
import {
    boardLink,
    formatCode,
    joinCodeIn,
    joinLink,
    normalizeCode,
    secretIn,
} from "../../../../src/classroom/api/codes";
import { personName } from "../../../../src/classroom/api/fields";
import { fitRecording } from "../../../../src/classroom/api/fit-recording";
import { LIMITS } from "../../../../src/classroom/api/limits";
import { conflictPath } from "../../../../src/classroom/api/work";
import type { Recording } from "../../../../src/classroom/hand-in/recording";

describe("the class protocol", () => {
    test("reads a code however it is typed", () => {
        expect(normalizeCode(" 7k2qm – oIlwb ")).toBe("7K2QM011WB");
        expect(formatCode("7K2QM011WB")).toBe("7K2QM-011WB");
        expect(formatCode("7K2QM011WB4D")).toBe("7K2Q-M011-WB4D");
    });

    test("finds the join code and the secret in their links", () => {
        expect(joinCodeIn(new URL(joinLink("http://a.test/", "AB-CD")).search)).toBe("AB-CD");
        const link = new URL(boardLink("http://a.test/", "abc"));
        expect([link.pathname + link.search, secretIn(link.hash)]).toEqual(["/board.html", "abc"]);
    });

    test("makes a name one line of text, and refuses an invisible one", () => {
        expect(v.parse(personName, " Zoe\u0308\n\u202e<b>O'Neil\0")).toBe("Zoë <b>O'Neil");
        for (const name of ["", " \u200b ", "...", "x".repeat(101)])
            expect(v.safeParse(personName, name).success).toBe(false);
    });

    test("names a conflicting copy beside its file", () => {
        expect(conflictPath("src/app.py", path => path === "src/app.conflict-1.py")).toBe("src/app.conflict-2.py");
        expect(conflictPath("a.b/.env", () => false)).toBe("a.b/.env.conflict-1");
    });

    test("cuts a recording to one request, and marks it incomplete", () => {
        const write = { kind: "write", at: 1, path: "a", content: "é".repeat(400_000) } as const;
        const short: Recording = { seed: "0".repeat(16), version: 1, events: [write] };
        expect(fitRecording(short)).toBe(short);
        const cut = fitRecording({ ...short, events: [write, write, write] });
        expect([cut.events.length, cut.incomplete]).toEqual([2, true]);
        expect(Buffer.byteLength(JSON.stringify(cut))).toBeLessThan(LIMITS.saveBytes);
    });

    test("tells another release from a server that is not a class", async () => {
        const about = (response: Response) => fetchAbout("http://a.test/", undefined, async () => response);
        await expect(about(Response.json({ protocol: 2 }))).rejects.toMatchObject({ code: "class.other-release" });
        await expect(about(new Response("<html>"))).rejects.toMatchObject({ code: "class.unreachable" });
    });
});
