<script lang="ts">
    import Modal from "../../forms/Modal.svelte";
    import type { MarkingView } from "./marking-view.svelte";

    /** `name`: of the submission that the draft belongs to. */
    let { marking, name }: { marking: MarkingView; name: string | undefined } = $props();
</script>

<Modal title="Save what you typed?" onclose={() => marking.answer("stay")}>
    <div class="form">
        <p class="typed">{[name, marking.item.title].filter(Boolean).join(" · ")}</p>
        <ul>
            {#each marking.unsaved as part, index (index)}<li><p class="typed">{part}</p></li>{/each}
        </ul>
        <div class="form-row">
            <button class="button primary" data-first onclick={() => marking.answer("save")}>Save</button>
            <button class="button danger" onclick={() => marking.answer("discard")}>Discard</button>
            <button class="button" onclick={() => marking.answer("stay")}>Keep editing</button>
        </div>
    </div>
</Modal>

<style>
    ul {
        padding-left: 1.3em;
    }
</style>
