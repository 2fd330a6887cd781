/** What the measurements mean for the lessons. It is advice: no lesson is locked. */
import { msg, type Message, type Translatable } from "../../../shared/i18n/message";
import { inEnglish } from "../../../shared/i18n/translate";
import { USUAL_MEMORY } from "../../../course/format/schema/schema";
import { lasting, size } from "../common/format";
import { memoryWarning } from "../course-pages/cluster-words";
import type { LessonOnShow } from "../course-pages/course-list";
import { LEAST_STORAGE, type Device, type Speed } from "./device";

/**
 * Milliseconds of `docker ps`, as rules of thumb: it takes 1,500 on two busy server cores, where the lessons pass.
 * Clusters have the lower limit because their nodes time out on each other.
 */
const SLOW = { cluster: 2_000, any: 3_000 };

const FITS = {
    fits: msg("Should run well"),
    unknown: msg("May run, but need a device with 4 to 8 GB of memory"),
    slow: msg("Will run slowly"),
    large: msg("Probably too large for this device's memory"),
};
type Fit = keyof typeof FITS;

export interface Verdict {
    headline: Message;
    findings: { subject: Message; text: Translatable; isProblem: boolean }[];
    groups: { fit: Fit; title: Message; lessons: LessonOnShow[] }[];
}

export const memoryOf = ({ memory = USUAL_MEMORY }: LessonOnShow): number => memory;

const isMeasured = (speed: Speed | Translatable): speed is Speed => typeof speed === "object" && "command" in speed;

function fitOf(lesson: LessonOnShow, device: Device, speed: Speed | Translatable): Fit {
    const memory = memoryOf(lesson);
    if (device.refused.includes(memory) || (device.memory && memoryWarning(memory, device.memory))) return "large";
    if (isMeasured(speed) && speed.command > SLOW[lesson.cluster ? "cluster" : "any"]) return "slow";
    return device.memory === undefined && memory > USUAL_MEMORY ? "unknown" : "fits";
}

/** `speed`: the measurement, or why there is none. */
export function verdictOn(device: Device, speed: Speed | Translatable, lessons: readonly LessonOnShow[]): Verdict {
    const withFit = (fit: Fit): LessonOnShow[] => lessons.filter(one => fitOf(one, device, speed) === fit);
    const { memory, refused, storageProblem, freeStorage } = device;
    const isFull = freeStorage !== undefined && freeStorage < LEAST_STORAGE;
    const storage = {
        subject: msg("Storage"),
        isProblem: storageProblem !== undefined || isFull,
        text:
            storageProblem ??
            (isFull
                ? msg("Only {size} free, so checkpoints may fail. Free some disk space, or leave private browsing.", {
                      size: size(freeStorage),
                  })
                : freeStorage === undefined
                  ? msg("The browser can save your work.")
                  : msg("The browser can save your work, and offers {size}.", { size: size(freeStorage) })),
    };
    const findings = [
        { subject: msg("Browser"), isProblem: false, text: msg("It has all the features that Drydock needs.") },
        {
            subject: msg("Memory"),
            isProblem: withFit("large").length > 0,
            text:
                refused.length > 0
                    ? msg("The browser refused {megabytes} MB for a VM. Close other tabs and programs.", {
                          megabytes: Math.min(...refused),
                      })
                    : memory === undefined
                      ? msg("The browser does not say how much this device has.")
                      : msg("The browser reports about {gigabytes, number} GB.", { gigabytes: memory }),
        },
        storage,
        {
            subject: msg("Speed"),
            isProblem: !isMeasured(speed) || withFit("slow").length > 0,
            text: isMeasured(speed)
                ? msg("The VM loaded and started in {startTime}. A Docker command takes {commandTime}.", {
                      startTime: lasting(speed.start),
                      commandTime: lasting(speed.command),
                  })
                : speed,
        },
    ];
    if (!isMeasured(speed)) return { headline: msg("The VM could not be tested"), findings, groups: [] };
    const groups = (Object.keys(FITS) as Fit[])
        .map(fit => ({ fit, title: FITS[fit], lessons: withFit(fit) }))
        .filter(group => group.lessons.length > 0);
    const [ready, count] = [withFit("fits").length, lessons.length];
    const headline = storage.isProblem
        ? msg(
              "This device is ready for {ready} of {count, plural, one {# lesson} other {# lessons}}, but may not save your work",
              { ready, count },
          )
        : msg("This device is ready for {ready} of {count, plural, one {# lesson} other {# lessons}}", {
              ready,
              count,
          });
    return { headline, findings, groups };
}

/** For the instructor, who needs the names only of the lessons that may not run well. */
export const linesOf = ({ headline, findings, groups }: Verdict): string[] => [
    inEnglish(headline),
    ...findings.map(
        ({ subject, text, isProblem }) => `${inEnglish(subject)}${isProblem ? " (problem)" : ""}: ${inEnglish(text)}`,
    ),
    ...groups
        .filter(({ fit }) => fit !== "fits")
        .map(({ title, lessons }) => `${inEnglish(title)}: ${lessons.map(({ id }) => id).join(", ")}`),
];
