<script lang="ts">
    import Check from "@lucide/svelte/icons/check";
    import { msg } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import type { IndexedDrill } from "../../../course/format/packaging/packed-course";
    import type { PracticeEntry } from "../../../course/practice/history";
    import ClusterNeeds from "../course-pages/ClusterNeeds.svelte";
    import type { CourseOnShow } from "../course-pages/course-list";
    import { lessonsOf } from "../course-pages/way";
    import { addressOf } from "../routes/address";
    import Rich from "../translation/Rich.svelte";
    import { attemptWords } from "./words";

    interface Props {
        course: CourseOnShow;
        drill: IndexedDrill;
        /** Those that have ended, oldest first. */
        attempts: readonly PracticeEntry[];
        /** Its link continues an attempt. */
        unfinished: boolean;
    }
    let { course, drill, attempts, unfinished }: Props = $props();
    const lessons = $derived(lessonsOf(course).filter(({ id }) => drill.needs.includes(id)));
    const outcome = $derived(attempts.at(-1)?.outcome);
</script>

<li>
    <span class="dot {outcome ?? ''}" aria-hidden="true"
        >{#if outcome === "passed" || outcome === "helped"}<Check size={11} strokeWidth={3.2} />{/if}</span
    >
    <div class="what">
        <h3><a href={addressOf(drill.id)} lang={course.language}>{drill.title}</a></h3>
        <p class="summary" lang={course.language}>{drill.summary}</p>
        {#if lessons.length > 0}
            <p class="small">
                <Rich text={msg("Practises <links></links>")}>
                    {#snippet links()}{#each lessons as { id, title }, index (id)}{index > 0 ? ", " : ""}<a
                                href={addressOf(id)}
                                lang={course.language}>{title}</a
                            >{/each}{/snippet}
                </Rich>
            </p>
        {/if}
        {#if drill.cluster}<ClusterNeeds kind={drill.cluster} memory={drill.memory} />{/if}
        {#if outcome}<p class="small">{attemptWords(attempts)}</p>{/if}
    </div>
    <span class="small facts">
        {#if unfinished}<span class="unfinished">{t("Unfinished")}</span>{/if}
        {t("{minutes} min", { minutes: drill.minutes })}
    </span>
</li>

<style>
    li {
        display: grid;
        grid-template-columns: 18px minmax(0, 1fr) auto;
        gap: 0 12px;
        padding-bottom: 16px;
    }
    .dot {
        display: grid;
        place-items: center;
        width: 18px;
        height: 18px;
        margin-top: 1px;
        border: 2px solid var(--line-strong);
        border-radius: 50%;
    }
    .passed {
        border-color: var(--pass);
        background: var(--pass);
        color: var(--paper);
    }
    .helped {
        border-color: var(--pass);
        color: var(--pass);
    }
    .failed {
        border-color: var(--warn);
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
    .summary {
        color: var(--ink-2);
    }
    .small {
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    /* WCAG's smallest target */
    .small a {
        display: inline-flex;
        align-items: center;
        min-height: 24px;
        color: var(--ink-2);
    }
    .facts {
        padding-top: 2px;
        font-variant-numeric: tabular-nums;
        white-space: nowrap;
    }
    .unfinished {
        margin-right: 10px;
        color: var(--accent);
    }
    @media (max-width: 559px) {
        li {
            grid-template-columns: 18px minmax(0, 1fr);
        }
        .facts {
            grid-column: 2;
        }
    }
</style>
