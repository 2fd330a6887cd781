<script lang="ts">
    import InsteadOfLesson from "./InsteadOfLesson.svelte";

    /** Why this browser, or this page, cannot run Drydock at all. */
    let { title, advice }: { title: string; advice: string } = $props();
</script>

<InsteadOfLesson {title}><p>{advice}</p></InsteadOfLesson>
