<script lang="ts">
    import Check from "@lucide/svelte/icons/check";
    import ChevronDown from "@lucide/svelte/icons/chevron-down";
    import { locale, t } from "../../../shared/i18n/translate";
    import { addressOf } from "../routes/address";
    import { getClassSlots } from "../class/slots";
    import ChallengeTag from "../common/ChallengeTag.svelte";
    import { shortDuration } from "../common/format";
    import { helpWords, pointsWords } from "../common/score-words";
    import ClusterNeeds from "./ClusterNeeds.svelte";
    import type { CourseOnShow, LessonOnShow } from "./course-list";
    import { lessonRecord } from "./record";
    import { passedIn, pathTo } from "./way";

    /** One lesson of the course page, with the way that leads to it. `next`: the student goes on here. */
    let { course, lesson, next }: { course: CourseOnShow; lesson: LessonOnShow; next: boolean } = $props();
    const inClass = getClassSlots();
    let open = $state(false);
    const standing = $derived(inClass?.standing(lesson.id));
    const path = $derived(pathTo(course, lesson));
    const passed = $derived(passedIn(lesson));
    const result = $derived.by(() => {
        const { earned, possible, help } = lessonRecord(lesson);
        const points = passed > 0 && !course.practice && !lesson.project ? pointsWords(earned, possible) : "";
        return [points, helpWords(help)].filter(words => words !== "").join(" · ");
    });
    const more = $derived(`more-${lesson.id}`);
    /** What is still to be done before this lesson. */
    const left = $derived(lesson.finished ? [] : path.filter(one => !one.finished));
    const before = $derived(path.filter(one => lesson.needs.includes(one.id)));

    /** A long way as its beginning and its end; a number stands for the lessons between them. */
    const shortened = (whole: LessonOnShow[]): (LessonOnShow | number)[] =>
        whole.length <= 4 ? whole : [whole[0]!, whole.length - 3, ...whole.slice(-2)];
</script>

{#snippet way(stops: (LessonOnShow | number)[])}
    {#each stops as stop, index (index)}{#if index > 0}<span class="arrow"
                ><span aria-hidden="true">→</span><span class="visually-hidden"
                    >{`${t(", then", undefined, "read out between the lessons of a path")} `}</span
                ></span
            >{/if}{#if typeof stop === "number"}{t("{count} more", { count: stop }, "lessons")}{:else}<a
                href={addressOf(stop.id)}
                lang={course.language}
                class:done={stop.finished}
                >{stop.title}{#if stop.finished}<span class="visually-hidden">{` ${t("(finished)")}`}</span>{/if}</a
            >{/if}{/each}
{/snippet}

<li class="lesson" class:finished={lesson.finished} class:next>
    <span class="dot"
        >{#if lesson.finished}<Check size={11} strokeWidth={3.2} aria-hidden="true" />{/if}</span
    >
    <div class="what">
        <h3>
            <a href={addressOf(lesson.id)} lang={course.language}>{lesson.title}</a>
            {#if lesson.challenge}<ChallengeTag />{/if}
            {#if lesson.finished}<span class="visually-hidden">{t("(finished)")}</span>{/if}
        </h3>
        <p lang={course.language}>{lesson.summary}</p>
        {#if lesson.cluster && lesson.memory}<ClusterNeeds kind={lesson.cluster} memory={lesson.memory} />{/if}
        {#if result}<p class="result">{result}</p>{/if}
        {#if left.length > 0}<p class="path"><span>{t("First:")}</span> {@render way(shortened(left))}</p>
        {:else if before.length > 0 && !lesson.finished}<p class="path">
                <span>{t("Builds on")}</span>
                {@render way(before)}
            </p>{/if}
        {#if open}
            <div class="more" id={more}>
                {#if path.length > 1}
                    <div class="whole">
                        <h4>{t("Path to this lesson")}</h4>
                        <p class="path">{@render way(path)}</p>
                    </div>
                {/if}
                {#if lesson.objectives.length > 0}
                    <div>
                        <h4>{t("What you will learn")}</h4>
                        <ul lang={course.language}>
                            {#each lesson.objectives as objective (objective)}<li>{objective}</li>{/each}
                        </ul>
                    </div>
                {/if}
                <div>
                    <h4>{t("Steps")}</h4>
                    <ol lang={course.language}>
                        {#each lesson.steps as step (step.id)}
                            <li>
                                <a href={addressOf(lesson.id, step.id)}>{step.title}</a>
                                {#if step.passedAt !== undefined}<Check
                                        size={13}
                                        color="var(--pass)"
                                        aria-hidden="true"
                                    /><span class="visually-hidden" lang={locale()}>{t("(passed)")}</span>{/if}
                                {#if helpWords(step.help)}<span class="result" lang={locale()}
                                        >{helpWords(step.help)}</span
                                    >{/if}
                            </li>
                        {/each}
                    </ol>
                </div>
            </div>
        {/if}
    </div>
    <span class="facts">
        {#if standing}<span class="passed">{standing}</span>
        {:else if passed > 0 && !lesson.finished && !lesson.project}<span class="passed"
                >{t("{passed} of {steps, plural, one {# step} other {# steps}}", {
                    passed,
                    steps: lesson.steps.length,
                })}</span
            >{/if}
        {shortDuration(lesson.minutes)}
    </span>
    <button
        class="icon-button"
        class:open
        aria-expanded={open}
        aria-controls={open ? more : undefined}
        aria-label={t("Steps of {title}", { title: lesson.title })}
        title={t("What you will learn, and the steps")}
        onclick={() => (open = !open)}><ChevronDown size={16} /></button
    >
</li>

<style>
    .lesson {
        position: relative;
        min-width: 0;
        display: grid;
        grid-template-columns: 18px minmax(0, 1fr) auto 28px;
        gap: 0 12px;
        padding-bottom: 16px;
    }
    /* the line from this lesson to the next */
    .lesson:not(:last-child)::before {
        content: "";
        position: absolute;
        top: 22px;
        bottom: -2px;
        left: 8px;
        width: 2px;
        background: var(--line-strong);
        opacity: 0.6;
    }
    .lesson.finished:not(:last-child)::before {
        background: var(--pass);
    }
    .dot {
        display: grid;
        place-items: center;
        width: 18px;
        height: 18px;
        margin-top: 1px;
        border: 2px solid var(--line-strong);
        border-radius: 50%;
        background: var(--paper);
        color: var(--paper);
    }
    .finished > .dot {
        border-color: var(--pass);
        background: var(--pass);
    }
    .next > .dot {
        border-color: var(--accent);
        box-shadow: inset 0 0 0 3px var(--paper);
        background: var(--accent);
    }
    .what {
        overflow-wrap: anywhere;
    }
    h3 {
        font-size: 14.5px;
    }
    h3 a {
        color: var(--ink);
        text-decoration: none;
    }
    h3 a:hover {
        color: var(--accent-strong);
        text-decoration: underline;
    }
    .what > p:not(.path) {
        color: var(--ink-2);
    }
    .path {
        margin-top: 2px;
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    /* WCAG's smallest target */
    .path a,
    .more a {
        display: inline-flex;
        align-items: center;
        min-height: 24px;
    }
    .path a {
        color: var(--ink-2);
    }
    .path .done {
        color: var(--pass);
    }
    .arrow {
        margin: 0 5px;
    }
    .facts {
        padding-top: 2px;
        color: var(--ink-3);
        font-size: var(--text-s);
        font-variant-numeric: tabular-nums;
        white-space: nowrap;
    }
    .what .result {
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    .passed {
        margin-right: 10px;
        color: var(--accent);
    }
    .icon-button {
        margin-top: -4px;
    }
    .icon-button :global(svg) {
        transition: rotate 0.12s;
    }
    .open :global(svg) {
        rotate: 180deg;
    }
    .more {
        display: grid;
        grid-template-columns: repeat(auto-fit, minmax(220px, 1fr));
        gap: 12px 32px;
        margin-top: 10px;
        padding: 12px 14px;
        border-radius: var(--radius);
        background: var(--chrome);
        font-size: var(--text-m);
    }
    .whole {
        grid-column: 1 / -1;
    }
    h4 {
        margin-bottom: 4px;
        color: var(--ink-3);
        font-size: var(--text-xs);
    }
    .more ul,
    .more ol {
        display: grid;
        gap: 3px;
        padding-left: 1.4em;
    }
    .more li::marker {
        color: var(--ink-3);
    }
    .more li :global(svg) {
        display: inline-block;
        margin-left: 4px;
        vertical-align: -2px;
    }
    @media (max-width: 559px) {
        .lesson {
            grid-template-columns: 18px minmax(0, 1fr) 28px;
        }
        .facts {
            grid-row: 2;
            grid-column: 2;
        }
        .icon-button {
            grid-row: 1;
            grid-column: 3;
        }
    }
    @media print {
        .icon-button {
            display: none;
        }
    }
</style>
