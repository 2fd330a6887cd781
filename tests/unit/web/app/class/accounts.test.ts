// @vitest-environment happy-dom
import { beforeEach, describe, expect, test, vi } from "vitest";
import {
    ACCOUNTS_KEY,
    dropToken,
    joinToken,
    readAccounts,
    signIn,
    signOut,
} from "../../../../../src/web/app/class/accounts";
import {
    chosenProfile,
    profileName,
    profileOfWorker,
    profileStorage,
    workerName,
} from "../../../../../src/shared/browser/profile";
import { siteStorage } from "../../../../../src/shared/browser/site";
import type { StudentView } from "../../../../../src/classroom/api/model";

function as(student: number, { takeGuest = false, classId = "docker", token = `token-${student}` } = {}): string {
    const session = {
        name: `Student ${student}`,
        seed: "0".repeat(16),
        personalCode: `CODE-${student}`,
        codeSaved: true,
    };
    return signIn({ view: { about: { id: classId }, student } as StudentView, token, session, takeGuest });
}

beforeEach(() => {
    vi.restoreAllMocks();
    localStorage.clear();
});

describe("a shared computer", () => {
    test("starts in the default profile, which has the released names", () => {
        expect(readAccounts()).toEqual({ current: undefined, profile: "", departed: [] });
        expect(profileName("drydock", "")).toBe("drydock");
    });

    test("gives every student, and whoever comes between them, a profile of their own", () => {
        const ada = as(1, { takeGuest: true });
        signOut();
        const guest = chosenProfile();
        const ben = as(2);
        const namesake = as(1, { classId: "networks" });
        expect(ada).toBe("");
        expect(new Set([ada, guest, ben, namesake]).size).toBe(4);
        expect([as(2), chosenProfile(), as(1), chosenProfile()]).toEqual([ben, ben, ada, ada]);
    });

    test("leaves a guest's work to the guests when a student says that it is not theirs", () => {
        expect(as(1)).not.toBe("");
        signOut();
        expect(chosenProfile()).toBe("");
    });

    test("keeps neither name nor code after signing out, and the token only until the work is sent", () => {
        as(1);
        signOut();
        expect(localStorage.getItem(ACCOUNTS_KEY)).not.toMatch(/Student 1|CODE-1/);
        const [departed] = readAccounts().departed;
        expect(departed?.token).toBe("token-1");
        expect(dropToken(departed!)).toBe(true);
        expect(localStorage.getItem(ACCOUNTS_KEY)).not.toContain("token-1");
    });

    test("sends a student's earlier profile with their new token, and does not sign that out", () => {
        const earlier = as(1);
        signOut();
        as(1, { takeGuest: true, token: "new" });
        const { departed } = readAccounts();
        expect(departed).toMatchObject([{ profile: earlier, token: "new" }]);
        expect(dropToken(departed[0]!)).toBe(false);
        expect(readAccounts().current?.token).toBe("new");
    });

    test("repeats a join only for the same person", () => {
        const first = joinToken("Ada");
        expect(joinToken("Ada")).toBe(first);
        const second = joinToken("Ben");
        expect(second).not.toBe(first);
        as(2);
        expect(joinToken("Ben")).not.toBe(second);
    });

    test.each(["{", '{"format":2}'])("sets the record %s aside, and shows nobody's work", text => {
        vi.spyOn(console, "warn").mockImplementation(() => undefined);
        const ada = as(1, { takeGuest: true });
        localStorage.setItem(ACCOUNTS_KEY, text);
        const { current, profile } = readAccounts();
        expect([current, profile === ada, chosenProfile()]).toEqual([undefined, false, profile]);
        const aside = siteStorage()
            .keys()
            .find(key => key.startsWith(`${ACCOUNTS_KEY}.damaged-`));
        expect(localStorage.getItem(aside!)).toBe(text);
    });
});

describe("profiles", () => {
    const id = "0123456789abcdef";

    test("do not see each other's values", () => {
        profileStorage(id).setItem("drydock.last", "theirs");
        profileStorage("").setItem("drydock.student", "mine");
        expect([profileStorage("").keys(), profileStorage(id).keys()]).toEqual([["drydock.student"], ["drydock.last"]]);
    });

    test.each(["", id])("reach a worker by its name: %j", one =>
        expect(profileOfWorker(workerName("drydock-machine", one))).toBe(one),
    );
});
