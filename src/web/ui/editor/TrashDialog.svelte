<script lang="ts">
    import { Dialog } from "bits-ui";
    import Trash from "@lucide/svelte/icons/trash-2";
    import { TRASH_LIMITS, type TrashItem } from "../../../course/workspace/trash/trash";
    import { moment } from "../checkpoints/titles";
    import DialogFrame from "../common/DialogFrame.svelte";
    import { plural, size } from "../common/format";
    import type { TrashView } from "./trash-view.svelte";

    let { trash, onClose }: { trash: TrashView; onClose: () => void } = $props();

    function restore(id: string): void {
        void trash.restore(id);
        onClose();
    }

    function titleOf({ reason, paths }: TrashItem): string {
        const titles = {
            deleted: `Deleted ${paths[0]}`,
            replaced: `Replaced ${paths.join(", ")}`,
            reset: "Before the files were reset",
            checkpoint: "Before a checkpoint was restored",
            restored: "Before files were restored",
        };
        return titles[reason];
    }

    function detailsOf({ at, reason, paths, files, bytes }: TrashItem): string {
        const names = reason === "deleted" || reason === "replaced" ? "" : paths.join(", ");
        return [at && moment(at), plural(files, "file"), size(bytes), names].filter(Boolean).join(" · ");
    }
</script>

<Dialog.Root open onOpenChange={open => open || onClose()}>
    <DialogFrame title="Trash" width={620}>
        <div class="dialog-body">
            <Dialog.Description>
                This browser keeps the files of the last {TRASH_LIMITS.items} deletions, resets and replacements here, up
                to {TRASH_LIMITS.bytes >> 20}&nbsp;MB. Files that a command deletes do not go to the trash.
            </Dialog.Description>
            {#if trash.items.length === 0}<p class="none">The trash is empty.</p>{/if}
            <ul>
                {#each trash.items as item (item.id)}
                    {@const title = titleOf(item)}
                    <li>
                        <div>
                            <strong>{title}</strong>
                            <small>{detailsOf(item)}</small>
                        </div>
                        <button class="button" aria-label="Restore: {title}" onclick={() => restore(item.id)}
                            >Restore</button
                        >
                        <button
                            class="icon-button"
                            aria-label="Delete permanently: {title}"
                            title="Delete permanently"
                            onclick={() => trash.purge(item.id)}><Trash size={15} /></button
                        >
                    </li>
                {/each}
            </ul>
        </div>
    </DialogFrame>
</Dialog.Root>

<style>
    .none {
        padding-top: 14px;
        color: var(--ink-2);
    }
    ul {
        margin: 8px 0 0;
        padding: 0;
        list-style: none;
    }
    li {
        display: flex;
        align-items: center;
        gap: 8px;
        padding: 9px 0;
    }
    li + li {
        border-top: 1px solid var(--line);
    }
    li div {
        flex: 1;
        min-width: 0;
        overflow-wrap: anywhere;
    }
    strong {
        display: block;
        font-weight: 500;
    }
    small {
        color: var(--ink-3);
        font-size: var(--text-xs);
    }
</style>
