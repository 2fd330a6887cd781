<script lang="ts">
    import { flushSync } from "svelte";
    import { getWorkbench } from "../context";
    import { preloadFigures } from "../figures/figures";
    import PrintedLesson from "./PrintedLesson.svelte";

    /** Puts the lesson on the page while the browser prints; theme/print.css hides everything else meanwhile. */
    const workbench = getWorkbench();
    let printing = $state(false);
    $effect(() => {
        const images = preloadFigures(workbench.lesson.lesson, workbench.picture);
        // the browser keeps an image ready only while something refers to it
        return () => void (images.length = 0);
    });
</script>

<!-- the browser takes the page as it is when the event has been handled -->
<svelte:window onbeforeprint={() => flushSync(() => (printing = true))} onafterprint={() => (printing = false)} />
{#if printing}
    <div class="printed">
        <PrintedLesson lesson={workbench.lesson.state.lesson} picture={workbench.picture} onPaper />
    </div>
{/if}
