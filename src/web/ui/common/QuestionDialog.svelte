<script lang="ts">
    import { AlertDialog } from "bits-ui";
    import { getWorkbench } from "../context";

    const question = getWorkbench().question;
    const asked = $derived(question.asked);
</script>

<AlertDialog.Root
    open={asked !== undefined}
    onOpenChange={open => {
        if (!open && question.asked) question.answer(false);
    }}
>
    <AlertDialog.Portal>
        <!-- above a dialog from which the question was asked -->
        <AlertDialog.Overlay class="dialog-backdrop" style="z-index: 72" />
        <AlertDialog.Content class="dialog" style="z-index: 73" preventScroll={false}>
            {#if asked}
                <div class="dialog-head">
                    <AlertDialog.Title level={2} class="dialog-title">{asked.title}</AlertDialog.Title>
                </div>
                <div class="dialog-body">
                    <AlertDialog.Description>{asked.text}</AlertDialog.Description>
                </div>
                <div class="dialog-foot">
                    <AlertDialog.Cancel class="button" onclick={() => question.answer(false)}
                        >{asked.no}</AlertDialog.Cancel
                    >
                    <AlertDialog.Action
                        class="button {asked.danger ? 'danger' : 'primary'}"
                        onclick={() => question.answer(true)}>{asked.yes}</AlertDialog.Action
                    >
                </div>
            {/if}
        </AlertDialog.Content>
    </AlertDialog.Portal>
</AlertDialog.Root>
