<script lang="ts">
    import { Dialog } from "bits-ui";
    import { withCopyNumber } from "../../../course/format/lesson-address";
    import DialogFrame from "../common/DialogFrame.svelte";
    import type { SameIdQuestion } from "./same-id-question";

    /** `onanswer` gets the id under which to open the course; undefined: the student has cancelled. */
    let { question, onanswer }: { question: SameIdQuestion; onanswer: (id: string | undefined) => void } = $props();
</script>

{#snippet choice(id: string, label: string, effect: string)}
    <div class="choice">
        <button class="button" aria-describedby="same-id-{id}" onclick={() => onanswer(id)}>{label}</button>
        <p id="same-id-{id}">{effect}</p>
    </div>
{/snippet}

<Dialog.Root open onOpenChange={() => onanswer(undefined)}>
    <DialogFrame title="Update a course, or add a new one?">
        <div class="dialog-body">
            <Dialog.Description
                >“{question.title}” has the same id as a course that you opened before.</Dialog.Description
            >
            {@render choice(
                question.separate,
                "Add as a separate course",
                "It starts without progress, and your other courses stay as they are.",
            )}
            {#each question.earlier as { id, title } (id)}
                {#if title === undefined}
                    {@render choice(
                        id,
                        withCopyNumber("Continue the removed course", id),
                        "Choose this if it is the same course. Your progress and files carry over.",
                    )}
                {:else}
                    {@render choice(
                        id,
                        `Replace “${withCopyNumber(title, id)}”`,
                        "Choose this for a new version of that course. Your progress and files carry over.",
                    )}
                {/if}
            {/each}
        </div>
        <div class="dialog-foot"><Dialog.Close class="button">Cancel</Dialog.Close></div>
    </DialogFrame>
</Dialog.Root>

<style>
    .dialog-body {
        display: grid;
        gap: 14px;
        overflow-wrap: anywhere;
    }
    .choice {
        display: grid;
        justify-items: start;
        gap: 4px;
    }
    .button {
        height: auto;
        padding-block: 6px;
        text-align: start;
        white-space: normal;
    }
    p {
        color: var(--ink-2);
        font-size: var(--text-s);
    }
</style>
