import { expect, test } from "vitest";
import { inEnglish } from "../../../../../src/shared/i18n/translate";
import { courseNeeds } from "../../../../../src/web/ui/course-pages/cluster-words";
import type { Device } from "../../../../../src/web/ui/device-check/device";
import { linesOf, verdictOn } from "../../../../../src/web/ui/device-check/verdict";
import { lessonOnShow } from "../course-pages/course-on-show";

const lessons = [
    lessonOnShow("a/plain", 0),
    lessonOnShow("a/pods", 0, { cluster: "kubernetes", memory: 1024 }),
    lessonOnShow("a/spark", 0, { cluster: "spark", memory: 1536 }),
];
const laptop: Device = { memory: 8, refused: [], storageProblem: undefined, freeStorage: 1e10 };
const verdict = (device: Partial<Device>, command = 300) =>
    verdictOn({ ...laptop, ...device }, { start: 5_000, command }, lessons);

test.each<[Partial<Device>, number, string]>([
    [{}, 300, "fits fits fits"],
    [{ memory: 4 }, 300, "fits fits large"],
    [{ memory: 1 }, 300, "large large large"],
    [{ memory: undefined }, 300, "fits unknown unknown"],
    [{ memory: undefined, refused: [1536] }, 300, "fits unknown large"],
    [{}, 2_500, "fits slow slow"],
    [{ memory: 2 }, 9_000, "slow large large"],
])("a device with %o and %i ms a command: %s", (device, command, expected) => {
    const { groups } = verdict(device, command);
    expect(lessons.map(one => groups.find(group => group.lessons.includes(one))?.fit).join(" ")).toBe(expected);
});

test.each([{ freeStorage: 1e8 }, { storageProblem: "Blocked." }])("the headline warns of %o", device => {
    expect(inEnglish(verdict(device).headline)).toBe(
        "This device is ready for 3 of 3 lessons, but may not save your work",
    );
});

test("the report names only the lessons that do not fit", () => {
    expect(linesOf(verdict({ memory: 4 })).filter(line => line.includes("a/"))).toEqual([
        "Probably too large for this device's memory: a/spark",
    ]);
});

test("a course states the memory of the device, not of its largest VM", () => {
    expect(courseNeeds(lessons)).toBe(
        "Needs a device with at least 2 GB of memory; 4 GB for 1 lesson; 8 GB for 1 lesson.",
    );
});
