import type { Lab } from "../../../sandbox/inspector/inspector";

export type LabTab = "graph" | "layers" | "calls";

/** The lab's frame: which of its views is shown. Each view keeps its own state and gets its data from `lab`. */
export class LabView {
    tab = $state<LabTab>("graph");
    /** The image that a link has asked "layers" for, until the student selects another. */
    image = $state<string>();

    constructor(readonly lab: Lab) {}

    show(tab: LabTab, image?: string): void {
        this.tab = tab;
        this.image = image;
    }
}
