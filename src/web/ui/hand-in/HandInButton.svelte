<script lang="ts">
    import Download from "@lucide/svelte/icons/download";
    import { untrack } from "svelte";
    import { t } from "../../../shared/i18n/translate";
    import { HandInView, type HandInSubject } from "./hand-in-view.svelte";
    import type { HandIns } from "./hand-ins";
    import HandInDialog from "./HandInDialog.svelte";

    /** `name`: what the student has typed elsewhere on the page. */
    let { handIns, subject, name = "" }: { handIns: HandIns; subject: HandInSubject; name?: string } = $props();
    const view = new HandInView(untrack(() => handIns));

    function open(): void {
        view.name ||= name;
        void view.open(subject);
    }
</script>

<button class="button" onclick={open}><Download size={15} aria-hidden="true" />{t("Hand in")}</button>
<HandInDialog {view} />
