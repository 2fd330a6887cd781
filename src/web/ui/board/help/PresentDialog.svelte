<script lang="ts">
    import Modal from "../../forms/Modal.svelte";
    import { PRESENT, SECTION } from "../../class/live/presenter-channel";
    import { getBoardView } from "../board-view.svelte";

    let { onclose }: { onclose: () => void } = $props();
    const view = getBoardView();
    /** "" for the whole class. */
    let section = $state(view.section);
    const query = $derived(new URLSearchParams({ [PRESENT]: view.presenterChannel, [SECTION]: section }));
</script>

<Modal title="Present a terminal" {onclose}>
    <div class="form">
        <p>
            Students see your terminal beside their own, unless they are taking an exam. They cannot type in it. Open a
            page of your own, choose any lesson, and press <b>Show it to {section || "the class"}</b> there. Keep this board
            open meanwhile.
        </p>
        {#if view.sections.length > 0}
            <label class="form-field">
                Show it to
                <select class="form-input" bind:value={section}>
                    <option value="">The whole class</option>
                    {#each view.sections as name (name)}<option value={name}>{name}</option>{/each}
                </select>
            </label>
        {/if}
        <p><a href="./?{query}#/playground" target="_blank">Open your terminal in a new tab</a></p>
    </div>
</Modal>
