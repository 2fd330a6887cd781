<script lang="ts">
    import { flushSync } from "svelte";
    import { getWorkbench } from "../context";
    import PrintedLesson from "./PrintedLesson.svelte";

    /** Puts the lesson on the page while the browser prints; theme.css hides everything else meanwhile. */
    const workbench = getWorkbench();
    let printing = $state(false);
</script>

<!-- the browser takes the page as it is when the event has been handled -->
<svelte:window onbeforeprint={() => flushSync(() => (printing = true))} onafterprint={() => (printing = false)} />
{#if printing}
    <div class="printed"><PrintedLesson lesson={workbench.lesson.lesson} picture={workbench.picture} /></div>
{/if}
