/** The recorded passes of the lessons that are to be solved: which of them are due, and what their runs proved. */
import type { ChosenLesson } from "../solve/solve-choice";
import { codeInputs } from "./code-inputs";
import { imageInputs } from "./image-inputs";
import { narrowed, type Inputs, type Used } from "./inputs";
import { declaredBy, lessonInputs } from "./lesson-inputs";
import { makePass, originOfRun, standingOf, type RanIn, type Standing } from "./pass";
import { isEarlier, passFile, readPasses, recordPass } from "./pass-file";

/** What a lesson's runs showed. */
export interface Proof {
    ranIn: RanIn;
    seconds: number;
    used: Used;
}

export class PassRecords {
    constructor(
        readonly image: Inputs,
        readonly code = codeInputs(),
    ) {}

    static async open(): Promise<PassRecords> {
        return new PassRecords(await imageInputs());
    }

    /** All that a run of it could depend on. */
    inputsOf(chosen: ChosenLesson): Inputs {
        return { ...this.image, ...lessonInputs(chosen, this.code) };
    }

    /** A pass in the VM also answers for a native run, but not the other way round. */
    standingOf(chosen: ChosenLesson, wanted: RanIn): Standing {
        const { id } = chosen.lesson;
        const recorded = readPasses(passFile(chosen.course))[id] ?? {};
        if (isEarlier(recorded)) return { kind: "none", why: "its pass was recorded by an earlier Drydock" };
        const now = this.inputsOf(chosen);
        const inVm = standingOf(`${id} vm`, recorded.vm, now);
        if (wanted === "vm" && !recorded.vm && recorded.native)
            return { kind: "none", why: "has no recorded pass in the VM" };
        if (wanted === "vm" || !recorded.native) return inVm;
        const native = standingOf(`${id} native`, recorded.native, now);
        return native.kind !== "valid" && inVm.kind === "valid" ? inVm : native;
    }

    /**
     * Call it before the lesson is solved: it returns what records the result, of the lesson as it was then. That takes
     * undefined if the lesson failed.
     */
    async recorder(chosen: ChosenLesson): Promise<(proof: Proof | undefined) => void> {
        const { lesson, course } = chosen;
        const [inputs, origin] = [this.inputsOf(chosen), await originOfRun(course)];
        const passOf = ({ ranIn, seconds, used }: Proof) => ({
            ranIn,
            pass: makePass(
                `${lesson.id} ${ranIn}`,
                origin,
                seconds,
                narrowed(inputs, [...used, ...declaredBy(lesson)]),
            ),
        });
        return proof => recordPass(passFile(course), lesson.id, proof && passOf(proof));
    }
}
