/** The recorded passes of the lessons that are to be solved: which of them are due, and what their runs proved. */
import type { ChosenLesson } from "../solve/solve-choice";
import { imageInputs, type ImageInputs } from "./image-inputs";
import { lessonInputs, VERSION_INPUT } from "./lesson-inputs";
import { makePass, originOfRun, standingOf, type RanIn, type Standing } from "./pass";
import { isEarlier, passFile, readPasses, recordPass } from "./pass-file";

/** What a lesson's runs showed. */
export interface Proof {
    ranIn: RanIn;
    seconds: number;
}

const FROM_EARLIER_RELEASE: Standing = { kind: "none", why: "its pass was recorded by an earlier Drydock" };

export class PassRecords {
    constructor(private readonly images: ImageInputs) {}

    static async open(): Promise<PassRecords> {
        return new PassRecords(await imageInputs());
    }

    /** A pass in the VM also answers for a native run, but not the other way round. */
    standingOf(chosen: ChosenLesson, wanted: RanIn): Standing {
        const { id } = chosen.lesson;
        const recorded = readPasses(passFile(chosen.course))[id] ?? {};
        if (isEarlier(recorded)) return FROM_EARLIER_RELEASE;
        const now = lessonInputs(chosen, this.images);
        const standingIn = (ranIn: RanIn): Standing => {
            const pass = recorded[ranIn];
            // 1.0.0 keyed a pass on other inputs, so a list of the differences would mean nothing
            if (pass && !(VERSION_INPUT in pass.inputs)) return FROM_EARLIER_RELEASE;
            return standingOf(`${id} ${ranIn}`, pass, now);
        };
        const inVm = standingIn("vm");
        if (wanted === "vm" && !recorded.vm && recorded.native)
            return { kind: "none", why: "has no recorded pass in the VM" };
        if (wanted === "vm" || !recorded.native) return inVm;
        const native = standingIn("native");
        return native.kind !== "valid" && inVm.kind === "valid" ? inVm : native;
    }

    /**
     * Call it before the lesson is solved: it returns what records the result, of the lesson as it was then. That takes
     * undefined if the lesson failed.
     */
    async recorder(chosen: ChosenLesson): Promise<(proof: Proof | undefined) => void> {
        const { lesson, course } = chosen;
        const [inputs, origin] = [lessonInputs(chosen, this.images), await originOfRun(course)];
        const passOf = ({ ranIn, seconds }: Proof) => ({
            ranIn,
            pass: makePass(`${lesson.id} ${ranIn}`, origin, seconds, inputs),
        });
        return proof => recordPass(passFile(course), lesson.id, proof && passOf(proof));
    }
}
