<script lang="ts">
    import { english } from "../../../../shared/i18n/translate";
    import type { Edits } from "../../../../authoring/studio/drafts/draft";
    import { changeOf, includeStep } from "../../../../authoring/studio/remix/arrange";
    import type { Replaced } from "../../../../authoring/studio/remix/replace-step";
    import type { Studio } from "../studio.svelte";
    import ReplaceDialog from "./ReplaceDialog.svelte";

    let { studio, id, save }: { studio: Studio; id: string; save: (edits: () => Edits) => Promise<void> } = $props();
    const { course } = $derived(studio);
    const original = $derived(course.remix.original(id));
    const steps = $derived(original?.steps.flatMap(step => (step.id ? { id: step.id, title: step.title } : [])) ?? []);
    const { without, replace } = $derived(changeOf(course.files, id));
    const changes = $derived(without.length + Object.keys(replace).length);
    let editing = $state.raw<{ title: string; replaced: Replaced }>();

    async function include(box: HTMLInputElement, step: string): Promise<void> {
        await save(() => includeStep(course.files, id, step, box.checked));
        box.checked = !without.includes(step);
    }

    async function edit(step: { id: string; title: string }, what: Replaced["what"]): Promise<void> {
        // the preview has the pictures and terms of the open lesson, and its problems are listed afterwards
        const heading = course.borrowed.find(one => one.id === id);
        if (heading && !(await studio.changeLesson(heading.folder))) return;
        editing = { title: step.title, replaced: { lesson: id, step: step.id, what, original: original! } };
    }
</script>

{#if steps.length > 0}
    <details>
        <summary
            >{english("{count} {count, plural, one {step} other {steps}}", { count: steps.length })}{changes > 0
                ? `, ${english("{count} {count, plural, one {change} other {changes}}", { count: changes })}`
                : ""}</summary
        >
        <ul class="studio-list">
            {#each steps as step (step.id)}
                {@const isIn = !without.includes(step.id)}
                <li>
                    <label class="form-choice"
                        ><input
                            type="checkbox"
                            checked={isIn}
                            disabled={isIn && steps.every(one => one === step || without.includes(one.id))}
                            onchange={({ currentTarget }) => include(currentTarget, step.id)}
                        />{step.title}</label
                    >
                    {#each ["text", "checks"] as const as what (what)}
                        {@const label = `${replace[step.id]?.[what] === undefined ? "Replace" : "Edit"} ${what}`}
                        <button
                            class="button quiet"
                            aria-label="{label} of {step.title}"
                            disabled={!isIn}
                            onclick={() => edit(step, what)}>{label}</button
                        >
                    {/each}
                </li>
            {/each}
        </ul>
    </details>
{/if}
{#if editing}<ReplaceDialog {course} {...editing} onclose={() => (editing = undefined)} />{/if}

<style>
    details {
        margin-left: 19px;
    }
    li {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 0 4px;
    }
    label {
        flex: 1 1 200px;
    }
</style>
