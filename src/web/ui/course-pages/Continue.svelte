<script lang="ts">
    import ArrowRight from "@lucide/svelte/icons/arrow-right";
    import { addressOf } from "../routes/address";
    import { plural } from "../common/format";
    import type { CourseOnShow, LessonOnShow } from "./course-list";
    import { passedIn, stepToGoOn } from "./way";

    /** Where the student goes on, down to the step. */
    let { course, lesson, heading }: { course: CourseOnShow; lesson: LessonOnShow; heading: string } = $props();
    const step = $derived(stepToGoOn(lesson));
    const words = $derived(passedIn(lesson) > 0 ? "Continue" : "Start");
    const part = $derived(course.parts.find(one => one.lessons.includes(lesson)));
</script>

<section class="go-on" aria-labelledby="go-on">
    <div class="where">
        <h2 id="go-on">{heading}</h2>
        <h3 class="title" lang={course.language}>{lesson.title}</h3>
        <p class="facts">
            <span lang={course.language}>{part?.title}</span> · {#if step && passedIn(lesson) > 0}step {lesson.steps.indexOf(
                    step,
                ) + 1} of {lesson.steps.length}: <span lang={course.language}>{step.title}</span>{:else}{plural(
                    lesson.minutes,
                    "minute",
                )}{/if}
        </p>
    </div>
    <a
        class="button primary"
        href={addressOf(lesson.id, passedIn(lesson) > 0 ? step?.id : undefined)}
        aria-label="{words}: {lesson.title}">{words}<ArrowRight size={15} aria-hidden="true" /></a
    >
</section>

<style>
    .go-on {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 12px 24px;
        padding: 14px 20px;
        border-radius: var(--radius-l);
        background: var(--accent-soft);
    }
    .where {
        flex: 1 1 260px;
        min-width: 0;
        overflow-wrap: anywhere;
    }
    h2 {
        color: var(--ink-2);
        font-size: var(--text-s);
        font-weight: 500;
    }
    .title {
        font-size: var(--text-l);
        font-weight: 600;
        line-height: 1.35;
    }
    .facts {
        color: var(--ink-2);
        font-size: var(--text-s);
    }
    .button {
        min-height: 34px;
        padding: 5px 16px;
        font-size: var(--text-m);
        text-decoration: none;
    }
    @media print {
        .go-on {
            display: none;
        }
    }
</style>
