<!-- A modal dialog, open while it is mounted. It is the browser's own, so that the board needs no component library. -->
<script lang="ts">
    import "./forms.css";
    import X from "@lucide/svelte/icons/x";
    import type { Snippet } from "svelte";
    import { t } from "../../../shared/i18n/translate";

    interface Props {
        title: string;
        wide?: boolean;
        onclose: () => void;
        children: Snippet;
    }
    let { title, wide = false, onclose, children }: Props = $props();
    const id = $props.id();

    function show(dialog: HTMLDialogElement): () => void {
        const opener = document.activeElement;
        dialog.showModal();
        dialog.querySelector<HTMLElement>("[data-first]")?.focus();
        return () => {
            if (opener instanceof HTMLElement) queueMicrotask(() => opener.focus());
        };
    }
</script>

<dialog class="dialog" class:wide aria-labelledby={id} {onclose} {@attach show}>
    <div class="dialog-head">
        <h2 class="dialog-title" {id}><bdi>{title}</bdi></h2>
        <button class="icon-button" aria-label={t("Close")} onclick={onclose}><X size={17} /></button>
    </div>
    <div class="dialog-body">{@render children()}</div>
</dialog>

<style>
    dialog {
        right: auto;
        bottom: auto;
        max-width: none;
        margin: 0;
        padding: 0;
        color: var(--ink);
    }
    dialog::backdrop {
        background: var(--backdrop);
    }
    h2 {
        min-width: 0;
        overflow-wrap: anywhere;
    }
    .dialog-body {
        position: relative;
        flex: 0 1 auto;
        padding-top: 4px;
        padding-bottom: 18px;
    }
</style>
