import ClassCard from "./ClassCard.svelte";
import ClassNotes from "./ClassNotes.svelte";
import ClassStatus from "./ClassStatus.svelte";
import ClassStrip from "./ClassStrip.svelte";
import ClassTools from "./ClassTools.svelte";
import { CLASS_VIEW, type ClassView } from "./class-view.svelte";
import ExamPage from "./exams/ExamPage.svelte";
import PresentedTerminal from "./live/PresentedTerminal.svelte";
import OwnWorkPanel from "./project/OwnWorkPanel.svelte";
import { CLASS_SLOTS, type ClassSlots } from "./slots";

/** For Svelte's `mount`: it fills the page's slots. */
export function classContext(view: ClassView): Map<unknown, unknown> {
    const slots: ClassSlots = {
        Tools: ClassTools,
        Strip: ClassStrip,
        Terminal: PresentedTerminal,
        Status: ClassStatus,
        Card: ClassCard,
        Notes: ClassNotes,
        OwnWork: OwnWorkPanel,
        Exam: ExamPage,
        get name() {
            return view.member?.name;
        },
        standing: lesson => view.standing(lesson)?.words,
        report: check => void (view.dialog = { kind: "report", check }),
    };
    return new Map<unknown, unknown>([
        [CLASS_VIEW, view],
        [CLASS_SLOTS, slots],
    ]);
}
