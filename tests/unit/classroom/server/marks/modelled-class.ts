/** A course of an LMS in which each action changes both the server and a `MarkModel`. */
import type { ClassClient } from "../../../../../src/classroom/api/client";
import { CLAIM } from "../../../../../src/classroom/lti/names";
import type { Classroom } from "../../../../../src/classroom/server/classroom";
import { loadVerdicts, saveVerdicts } from "../../../../../src/classroom/server/data/verdicts";
import { checkKinds } from "../../../../../src/course/checks/registry";
import { packCourse } from "../../../../../src/course/format/packaging/pack-course";
import { asCourse, examCourse, scheduleExam } from "../../../../class/exam-course";
import { clientOf, progressIn } from "../../../../class/students";
import { LESSON, tinyCourse } from "../../grades/tiny-course";
import { FakeLms } from "../../lti/fake-lms";
import { downgrade } from "../downgrade";
import { viewOf } from "../exams/exam-class";
import { START } from "../test-class";
import { MarkModel, type ModelPass, type ModelStep, type Setting } from "./mark-model";
import { DAY } from "./marked-class";

export type Action =
    | { kind: "solve"; step: 0 | 1; isCopy: boolean; isBackdated: boolean }
    | { kind: "replay"; step: 0 | 1; status: NonNullable<ModelPass["verdict"]> }
    | { kind: "override"; step: 0 | 1; override: NonNullable<ModelStep["override"]> | null }
    | { kind: "decide"; decision: "accepted" | "refused" | null }
    | { kind: "change course" | "upgrade" | "wait" | "outage" | "extend" | "accept" | "release" };

const DUE = START + DAY;
const EXAM = "0123456789abcdef";

const revised = (text: string): string =>
    text
        .replace("version: 1", "version: 2")
        .replace("points: 3", "points: 4")
        .replace(/(\{#|^|step: )greet(?=[}:\n])/gm, "$1wave");

export function sourcesOf(isExam: boolean, version: 1 | 2): Record<string, string> {
    const files = Object.entries(tinyCourse).map(([path, text]) => [path, version === 2 ? revised(text) : text]);
    return { ...Object.fromEntries(files), "course.yaml": tinyCourse["course.yaml"] + (isExam ? "exam: true\n" : "") };
}

function optionsOf(isExam: boolean, version: 1 | 2): NonNullable<Parameters<typeof FakeLms.open>[0]> {
    const sources = sourcesOf(isExam, version);
    if (isExam) return { exams: [examCourse(sources)] };
    const { files } = packCourse(asCourse(sources), checkKinds);
    return {
        countsUnverified: false,
        server: { courses: { ids: ["tiny"], file: async (_id, path) => files.get(`lessons/${path}`) } },
    };
}

const stepId = (step: number, version: 1 | 2): string => (step === 0 ? "tidy" : version === 1 ? "greet" : "wave");

export class ModelledClass {
    readonly lesson: string;
    isReleased = false;
    /** The points that the LMS had as complete at an upgrade, for as long as they have not changed. */
    keptComplete: number | undefined;
    /** The start of the outage that has just ended. */
    #downSince = Infinity;

    private constructor(
        readonly model: MarkModel,
        readonly lms: FakeLms,
        private readonly people: { classId: string; student: number; seed: string; classmateSeed: string },
    ) {
        this.lesson = model.setting.isExam ? LESSON.replace("tiny", "tiny--exam") : LESSON;
    }

    static async open(setting: Setting): Promise<ModelledClass> {
        const lms = await FakeLms.open(optionsOf(setting.isExam, 1));
        const classmate = await lms.enter("Ben", { [CLAIM.resourceLink]: { id: "other" } });
        const { student, seed } = await viewOf(await lms.enter("Ada", { [CLAIM.resourceLink]: { id: "other" } }));
        const people = { classId: classmate.classId, student, seed, classmateSeed: (await viewOf(classmate)).seed };
        const opened = new ModelledClass(new MarkModel(setting), lms, people);
        const { instructor, lesson } = opened;
        if (setting.isExam) await scheduleExam(instructor, START, { id: EXAM, lessons: [lesson] });
        else await instructor.call("board/assign", { lesson, due: (opened.model.due = DUE) });
        const ada = await opened.#student();
        if (setting.isExam) await ada.call("exam/start", { exam: EXAM });
        await instructor.call("board/lms/policy", { verifiedOnly: false, late: setting.late });
        await instructor.call("board/lms/link-grading", { link: "link", grading: setting.grading });
        return opened;
    }

    get room(): Classroom {
        return this.lms.server.classes.byId(this.people.classId)!;
    }

    get instructor(): ClassClient {
        return clientOf({ ...this.lms.server, id: this.people.classId }, this.lms.server.secret);
    }

    get work(): { student: number; lesson: string } {
        return { student: this.people.student, lesson: this.lesson };
    }

    /** The version that students get. */
    get version(): 1 | 2 {
        return this.model.stage === "original" ? 1 : 2;
    }

    /** An action that does not apply at present changes nothing. */
    async apply(action: Action): Promise<void> {
        const { model, instructor, work, room, version } = this;
        const { clock } = this.lms.server;
        const { isExam } = model.setting;
        const marked = model.stage === "accepted" ? 2 : 1;
        clock.now += 1_000;
        switch (action.kind) {
            case "solve":
                return this.#solve(action);
            case "replay": {
                const pass = model.steps[action.step].passes[version];
                if (!pass) return;
                const verdict = { status: (pass.verdict = action.status), why: "It said so." };
                const verdicts = {
                    ...loadVerdicts(room.db, work, version)?.verdicts,
                    [stepId(action.step, version)]: verdict,
                };
                await room.db.write(() =>
                    saveVerdicts(room.db, work, { version, work: "", verdicts, milliseconds: 1 }),
                );
                return room.publishResult(work);
            }
            case "override": {
                model.steps[action.step].override = action.override ?? undefined;
                const override = action.override && { ...action.override, note: "Seen" };
                return void (await instructor.call("board/override", {
                    ...work,
                    step: stepId(action.step, marked),
                    override,
                }));
            }
            case "decide":
                for (const [at, step] of model.steps.entries()) {
                    if (!model.passesFor(step).some(({ isCopy }) => isCopy)) continue;
                    step.decision = action.decision ?? undefined;
                    await instructor.call("board/decide-copy", {
                        ...work,
                        steps: [stepId(at, marked)],
                        decision: action.decision,
                    });
                }
                return;
            case "change course":
                return this.#changeCourse();
            case "upgrade":
                return this.#upgrade();
            case "wait":
                if (!isExam) [clock.now, this.#downSince] = [clock.now + 2 * DAY, Infinity];
                return;
            case "outage":
                if (isExam) return;
                this.#downSince = Math.min(this.#downSince, clock.now);
                return this.#restart(() => (clock.now += 2 * DAY));
            case "extend":
                if (!isExam) await instructor.call("board/extension", { ...work, due: (model.due = DUE + 2 * DAY) });
                return;
            case "accept":
                if (model.markWith("count").awaitsReplay) for (const pass of model.allPasses) pass.isAccepted = true;
                return void (await instructor.call("board/accept-unverified", { ...work, accepted: true }));
            case "release":
                if (!isExam) return;
                if (!this.isReleased) await (await this.#student()).call("exam/finish", { exam: EXAM });
                await instructor.call("board/release-exam", {
                    exam: EXAM,
                    released: (this.isReleased = !this.isReleased),
                });
                if (!this.isReleased) await instructor.call("board/reopen-exam", { exam: EXAM, student: work.student });
        }
    }

    async #student(): Promise<ClassClient> {
        const drydock = this.model.setting.isExam ? `exam:${EXAM}` : `lesson:${this.lesson}`;
        return (await this.lms.enter("Ada", { [CLAIM.custom]: { drydock } })).client;
    }

    async #solve({ step, isCopy, isBackdated }: Extract<Action, { kind: "solve" }>): Promise<void> {
        const { lesson, version, people } = this;
        const { passes } = this.model.steps[step];
        if (passes[version] || this.isReleased) return;
        const receivedAt = this.lms.server.clock.now;
        const at = isBackdated ? START : receivedAt;
        const doneAt = Math.min(receivedAt, Math.max(at, this.#downSince));
        passes[version] = { at, receivedAt, doneAt, isCopy, isAccepted: false };
        const passed = {
            [stepId(step, version)]: { at, attempts: 1, origin: isCopy ? people.classmateSeed : people.seed },
        };
        const progress = progressIn(lesson, {}, { version, passed });
        await (await this.#student()).call("save", { lesson, progress: { progress, base: null } });
    }

    async #changeCourse(): Promise<void> {
        const { model, instructor } = this;
        if (model.stage === "original") {
            model.stage = "revised";
            return this.#restart();
        }
        if (model.stage === "accepted") return;
        model.acceptChange();
        const { changes } = await instructor.call("board/course-changes", {});
        await instructor.call(
            "board/accept-course-change",
            changes.find(({ id }) => id === `lesson:${this.lesson}`)!,
        );
    }

    /** From the schema of 1.1.0, which had neither outages nor accepted passes. */
    async #upgrade(): Promise<void> {
        const { model, room, isReleased } = this;
        const { isExam, late } = model.setting;
        const { points, isHeld, isComplete } = model.markWith(late);
        const isSent = !isHeld && (!isExam || isReleased);
        const wasComplete = isComplete || isExam || this.keptComplete === points;
        const earned = model.setting.grading === "points" || isComplete || this.keptComplete === points ? points : 0;
        this.keptComplete = isSent && wasComplete ? earned : undefined;
        for (const pass of model.allPasses) Object.assign(pass, { doneAt: pass.at, isAccepted: isReleased || !isExam });
        this.#downSince = Math.max(...model.allPasses.map(({ receivedAt }) => receivedAt));
        await this.#restart(() => downgrade(room.db.folder, 7));
    }

    async #restart(meanwhile?: () => unknown): Promise<void> {
        const { server } = this.lms;
        await server.close();
        meanwhile?.();
        const options = optionsOf(this.model.setting.isExam, this.version);
        this.lms.server = await server.restart({ ...options, server: { ...options.server, dist: server.site } });
    }
}
