<!-- The lesson's last step, without the earlier ones that were solved to reach it. -->
<script lang="ts">
    import { onMount } from "svelte";
    import { msg } from "../../../shared/i18n/message";
    import { getWorkbench } from "../context";
    import Prose from "../lesson/Prose.svelte";
    import StepSection from "../lesson/StepSection.svelte";
    import { addressOf } from "../routes/address";
    import Rich from "../translation/Rich.svelte";

    let { lessonUrl }: { lessonUrl: string } = $props();
    const workbench = getWorkbench();
    const lesson = $derived(workbench.lesson.lesson);
    const step = $derived(lesson.steps.at(-1)!);
    onMount(() => workbench.reachStep(step));

    /** Other steps and the glossary exist only in the main page. In the capture phase, before the prose's own handler. */
    function openInMainPage(event: MouseEvent): void {
        const link = (event.target as Element).closest<HTMLAnchorElement>('a[data-link="step"], a[href^="#/"]');
        if (!link) return;
        event.preventDefault();
        event.stopPropagation();
        const other = link.dataset.step;
        open(new URL(other === undefined ? link.hash : addressOf(lesson.id, other), lessonUrl), "_blank", "noopener");
    }
</script>

<article class="lesson" id="lesson" aria-label={step.title} onclickcapture={openInMainPage}>
    {#if lesson.drill}<div class="symptom"><Prose markdown={lesson.introduction} /></div>{/if}
    <StepSection {step} number={lesson.steps.length} />
    <p>
        <Rich
            text={lesson.drill
                ? msg("From the drill <link>{title}</link>", { title: lesson.title })
                : msg("From the lesson <link>{title}</link>", { title: lesson.title })}
        >
            {#snippet link(title: string)}<a
                    id="lesson-end"
                    href={lessonUrl}
                    target="_blank"
                    rel="noopener"
                    lang={lesson.language}>{title}</a
                >{/snippet}
        </Rich>
    </p>
</article>

<style>
    .lesson {
        position: relative;
        height: 100%;
        overflow-y: auto;
    }
    /* it counts only the steps that this one needs */
    .lesson :global(.title .number) {
        display: none;
    }
    .symptom {
        padding: 16px 20px;
    }
    p {
        padding: 12px 20px;
        color: var(--ink-2);
    }
</style>
