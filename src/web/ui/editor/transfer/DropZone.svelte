<!-- Takes what is dropped anywhere on the page. Otherwise the browser would open the file in place of the machine. -->
<script lang="ts">
    import FolderUp from "@lucide/svelte/icons/folder-up";
    import { msg } from "../../../../shared/i18n/message";
    import { t } from "../../../../shared/i18n/translate";
    import { COUNT_LIMIT, TOTAL_LIMIT, WORKSPACE } from "../../../../course/workspace/workspace";
    import { getWorkbench } from "../../context";
    import type { Picked } from "./picked";
    import Rich from "../../translation/Rich.svelte";

    const workbench = getWorkbench();
    let over = $state(false);
    /** Chromium also offers a picture that is dragged within the page as a file. */
    let fromPage = false;

    /** True if the drag is ours. The editor and the terminal then do not hear of it. */
    function claim(event: DragEvent): boolean {
        const isFileField = event.target instanceof HTMLInputElement && event.target.type === "file";
        if (fromPage || isFileField || !event.dataTransfer?.types.includes("Files")) return false;
        event.preventDefault();
        event.stopPropagation();
        return true;
    }

    function drop(event: DragEvent): void {
        over = false;
        if (!claim(event)) return;
        // the items can be read only during the event
        const picked = [...(event.dataTransfer?.items ?? [])].flatMap<Picked>(item => {
            const entry = item.webkitGetAsEntry();
            return (entry?.isDirectory ? entry : item.getAsFile()) ?? [];
        });
        workbench.panes.reveal("editor");
        void workbench.transfer.add(picked);
    }
</script>

<svelte:window
    ondragstartcapture={() => (fromPage = true)}
    ondragendcapture={() => (fromPage = false)}
    ondragentercapture={claim}
    ondragovercapture={event => (over = claim(event))}
    ondropcapture={drop}
/>

{#if over}
    <!-- It covers the preview too, whose frame would take the drop. A pointer moves only when no drag is under way. -->
    <div class="zone" role="presentation" ondragleave={() => (over = false)} onpointermove={() => (over = false)}>
        <div class="words">
            <FolderUp size={28} aria-hidden="true" />
            <strong>{t("Drop a folder, a zip or files")}</strong>
            <span
                ><Rich
                    text={msg("They go into <code>{folder}</code>. Up to {files, number} files and {megabytes} MB.", {
                        folder: WORKSPACE,
                        files: COUNT_LIMIT,
                        megabytes: TOTAL_LIMIT >> 20,
                    })}
                /></span
            >
        </div>
    </div>
{/if}

<style>
    .zone {
        position: fixed;
        z-index: 85;
        inset: 0;
        display: grid;
        place-items: center;
        padding: 12px;
        background: var(--backdrop);
    }
    .words {
        display: grid;
        justify-items: center;
        gap: 6px;
        padding: 28px 32px;
        border: 2px dashed var(--accent);
        border-radius: 12px;
        background: var(--paper);
        box-shadow: var(--shadow);
        text-align: center;
        pointer-events: none;
    }
    span {
        color: var(--ink-2);
    }
</style>
