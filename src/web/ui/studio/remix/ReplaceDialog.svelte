<!-- Edits a borrowed step: its text beside a preview, or its checks. -->
<script lang="ts">
    import { untrack } from "svelte";
    import {
        editableText,
        replacementOf,
        replaceStep,
        type Replaced,
    } from "../../../../authoring/studio/remix/replace-step";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import Prose from "../../lesson/Prose.svelte";
    import type { CourseView } from "../course-view.svelte";

    interface Props {
        course: CourseView;
        replaced: Replaced;
        /** The step's. */
        title: string;
        onclose: () => void;
    }
    let { course, replaced, title, onclose }: Props = $props();
    const saving = new Submission();
    const before = untrack(() => editableText(course.files, replaced));
    const isText = $derived(replaced.what === "text");
    let text = $state(before);
    let isAsking = $state(false);
    let form: HTMLFormElement;

    async function save(typed: string | undefined): Promise<void> {
        if (typed !== before) await course.draft.edit(replaceStep(course.files, replaced, typed));
        onclose();
    }

    function close(): void {
        if (text === before) return onclose();
        // Escape has closed it already
        form.closest("dialog")!.showModal();
        isAsking = true;
    }

    /** No machine runs here, and a link would leave what was typed. */
    function holdBack(event: MouseEvent): void {
        if (!(event.target as Element).closest("a, button")) return;
        event.preventDefault();
        event.stopPropagation();
    }
</script>

<svelte:window onbeforeunload={(event: Event) => text !== before && event.preventDefault()} />

<Modal {title} wide onclose={close}>
    <form class="form" bind:this={form} onsubmit={saving.submit(() => save(text))}>
        <div class="panes">
            <label class="form-field"
                >{isText ? "Text, in Markdown" : "Fields of the step, in YAML"}
                <textarea class="form-input" rows="16" required spellcheck={isText} data-first bind:value={text}
                ></textarea>
            </label>
            <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
            {#if isText}<section aria-label="Preview" tabindex="0" onclickcapture={holdBack}>
                    {#each text.split(/^\{passed\}$/m) as markdown, index (index)}
                        {#if index > 0}<p class="form-note">Once the step has passed:</p>{/if}
                        <Prose {markdown} />
                    {/each}
                </section>{/if}
        </div>
        <Problem text={saving.problem ?? (isAsking ? "Save your changes, or discard them." : undefined)} />
        <div class="form-row">
            <button class="button primary">Save</button>
            <button type="button" class="button" onclick={onclose}>Discard the changes</button>
            {#if replacementOf(course.files, replaced)?.[replaced.what] !== undefined}<button
                    type="button"
                    class="button"
                    onclick={() => saving.run(() => save(undefined))}>Restore the original</button
                >{/if}
        </div>
    </form>
</Modal>

<style>
    .panes {
        display: grid;
        grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr));
        align-items: start;
        gap: 18px;
    }
    textarea {
        font-family: var(--mono);
        font-size: var(--text-s);
    }
    section {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 12px;
        max-height: 55vh;
        overflow-y: auto;
    }
</style>
