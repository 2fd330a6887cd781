import { mount, unmount } from "svelte";
import type { SameIdQuestion } from "../../ui/course-pages/same-id-question";
import SameIdDialog from "../../ui/course-pages/SameIdDialog.svelte";

/** Resolves to the id of the student's choice; undefined if they cancel. */
export async function askSameId(question: SameIdQuestion): Promise<string | undefined> {
    let dialog!: Record<string, unknown>;
    const id = await new Promise<string | undefined>(onanswer => {
        dialog = mount(SameIdDialog, { target: document.body, props: { question, onanswer } });
    });
    await unmount(dialog);
    return id;
}
