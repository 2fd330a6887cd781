<script lang="ts">
    import { Dialog } from "bits-ui";
    import { untrack } from "svelte";
    import { t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import type { Proposal } from "./editor.svelte";

    const { editor, code } = getWorkbench();
    const proposal = $derived(editor.proposal);

    const show =
        ({ path, before, after }: Proposal) =>
        (node: HTMLElement) => {
            const module = code.module;
            if (module) return untrack(() => module.showDifference(node, path, before, after));
            node.textContent = after; // the editor's code is still loading
            return undefined;
        };
</script>

<Dialog.Root
    open={proposal !== undefined}
    onOpenChange={open => {
        if (!open) void editor.settle(false);
    }}
>
    <Dialog.Portal>
        <Dialog.Overlay class="dialog-backdrop" />
        <Dialog.Content class="dialog wide" preventScroll={false}>
            {#if proposal}
                <div class="dialog-head">
                    <Dialog.Title level={2} class="dialog-title">{proposal.title}</Dialog.Title>
                </div>
                <div class="dialog-body">
                    <Dialog.Description
                        >{t("Your {path} is different. This is what would change.", {
                            path: proposal.path,
                        })}</Dialog.Description
                    >
                    <div class="difference" translate="no" {@attach show(proposal)}></div>
                </div>
                <div class="dialog-foot">
                    <button class="button" onclick={() => editor.settle(false)}>{t("Keep mine")}</button>
                    <button class="button primary" onclick={() => editor.settle(true)}
                        >{t("Overwrite {path}", { path: proposal.path })}</button
                    >
                </div>
            {/if}
        </Dialog.Content>
    </Dialog.Portal>
</Dialog.Root>

<style>
    .difference {
        height: min(52dvh, 480px);
        margin-top: 12px;
        border: 1px solid var(--line);
        border-radius: var(--radius);
        overflow: hidden;
        white-space: pre-wrap;
        font: var(--text-code) / 1.5 var(--mono);
    }
</style>
