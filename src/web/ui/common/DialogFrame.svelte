<!-- The backdrop, title and close button of a dialog. It belongs inside a `Dialog.Root`. -->
<script lang="ts">
    import { Dialog } from "bits-ui";
    import X from "@lucide/svelte/icons/x";
    import type { Snippet } from "svelte";
    import { t } from "../../../shared/i18n/translate";

    interface Props {
        title: string;
        /** In pixels, where the window has room. */
        width?: number;
        onOpenAutoFocus?: (event: Event) => void;
        children: Snippet;
    }
    let { title, width, children, ...handlers }: Props = $props();
</script>

<Dialog.Portal>
    <Dialog.Overlay class="dialog-backdrop" />
    <Dialog.Content
        class="dialog"
        preventScroll={false}
        style={width ? `--dialog-width: ${width}px` : ""}
        {...handlers}
    >
        <div class="dialog-head">
            <Dialog.Title level={2} class="dialog-title">{title}</Dialog.Title>
            <Dialog.Close class="icon-button" aria-label={t("Close")}><X size={17} /></Dialog.Close>
        </div>
        {@render children()}
    </Dialog.Content>
</Dialog.Portal>
