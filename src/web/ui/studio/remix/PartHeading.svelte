<!-- A part's title, which can be changed, and the buttons that move the part. -->
<script lang="ts">
    import ArrowDown from "@lucide/svelte/icons/arrow-down";
    import ArrowUp from "@lucide/svelte/icons/arrow-up";
    import Pencil from "@lucide/svelte/icons/pencil";
    import type { Edits } from "../../../../authoring/studio/drafts/draft";
    import { movePart, renamePart, type ArrangedPart } from "../../../../authoring/studio/remix/arrange";
    import RequiredText from "../../forms/RequiredText.svelte";
    import type { Studio } from "../studio.svelte";

    interface Props {
        studio: Studio;
        part: ArrangedPart;
        isFirst: boolean;
        isLast: boolean;
        save: (edits: () => Edits) => Promise<void>;
    }
    let { studio, part, isFirst, isLast, save }: Props = $props();
    const { course } = $derived(studio);
    let fields = $state<{ title: string; summary: string }>();

    async function rename(event: SubmitEvent): Promise<void> {
        event.preventDefault();
        await save(() =>
            renamePart(course.files, part.folder, { title: fields!.title.trim(), summary: fields!.summary.trim() }),
        );
        fields = undefined;
    }

    const move = (by: -1 | 1): Promise<void> => save(() => movePart(course.files, part.folder, by));
</script>

<div class="heading">
    <h2>{part.title}</h2>
    <button
        class="icon-button"
        aria-label="Rename {part.title}"
        onclick={() => (fields = { title: part.title, summary: part.summary })}><Pencil size={15} /></button
    >
    <button class="icon-button" aria-label="Move {part.title} up" disabled={isFirst} onclick={() => move(-1)}
        ><ArrowUp size={15} /></button
    >
    <button class="icon-button" aria-label="Move {part.title} down" disabled={isLast} onclick={() => move(1)}
        ><ArrowDown size={15} /></button
    >
</div>
{#if fields}
    <form class="form" onsubmit={rename}>
        <RequiredText label="Title" maxlength={200} bind:value={fields.title} />
        <RequiredText label="Summary" maxlength={300} bind:value={fields.summary} />
        <div class="form-row">
            <button class="button">Save</button>
            <button type="button" class="button" onclick={() => (fields = undefined)}>Cancel</button>
        </div>
    </form>
{/if}

<style>
    .heading {
        display: flex;
        align-items: center;
        gap: 4px;
    }
    h2 {
        flex: 1;
    }
</style>
