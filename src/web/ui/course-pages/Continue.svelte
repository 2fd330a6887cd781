<script lang="ts">
    import ArrowRight from "@lucide/svelte/icons/arrow-right";
    import { msg } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import { addressOf } from "../routes/address";
    import { getClassSlots } from "../class/slots";
    import { duration } from "../common/format";
    import type { CourseOnShow, LessonOnShow } from "./course-list";
    import { passedIn, stepToGoOn } from "./way";
    import Rich from "../translation/Rich.svelte";

    /** Where the student goes on, down to the step. */
    let { course, lesson, heading }: { course: CourseOnShow; lesson: LessonOnShow; heading: string } = $props();
    const inClass = getClassSlots();
    const standing = $derived(inClass?.standing(lesson.id));
    /** A project's items have no order. */
    const step = $derived(lesson.project ? undefined : stepToGoOn(lesson));
    const isBegun = $derived(passedIn(lesson) > 0 || standing !== undefined);
    const part = $derived(course.parts.find(one => one.lessons.includes(lesson)));
</script>

<section class="go-on" aria-labelledby="go-on">
    <div class="where">
        <h2 id="go-on">{heading}</h2>
        <h3 class="title" lang={course.language}>{lesson.title}</h3>
        <p class="facts">
            <span lang={course.language}>{part?.title}</span> · {#if standing}{standing}{:else if step && isBegun}<Rich
                    text={msg("step {number} of {total}: <name>{title}</name>", {
                        number: lesson.steps.indexOf(step) + 1,
                        total: lesson.steps.length,
                        title: step.title,
                    })}>{#snippet name(title)}<span lang={course.language}>{title}</span>{/snippet}</Rich
                >{:else}{duration(lesson.minutes)}{/if}
        </p>
    </div>
    <a
        class="button primary"
        href={addressOf(lesson.id, isBegun ? step?.id : undefined)}
        aria-label={isBegun
            ? t("Continue: {title}", { title: lesson.title })
            : t("Start: {title}", { title: lesson.title })}
        >{isBegun ? t("Continue") : t("Start", undefined, "begin a lesson")}<ArrowRight
            size={15}
            aria-hidden="true"
        /></a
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
    }
    @media print {
        .go-on {
            display: none;
        }
    }
</style>
