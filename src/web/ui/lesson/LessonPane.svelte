<script lang="ts">
    import { onMount, untrack } from "svelte";
    import { msg, type Message } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import type { Lesson } from "../../../course/format/lesson";
    import { isExamLesson } from "../../../course/format/lesson-address";
    import { LESSON_SCENE } from "../../../course/runner/lesson-setups";
    import { getClassSlots } from "../class/slots";
    import ChallengeTag from "../common/ChallengeTag.svelte";
    import Later from "../common/Later.svelte";
    import { helpWords, pointsWords } from "../common/score-words";
    import { lessonSubject } from "../hand-in/hand-in-view.svelte";
    import HandInButton from "../hand-in/HandInButton.svelte";
    import { FirstFailure } from "./first-failure";
    import LessonTurns from "./LessonTurns.svelte";
    import Prose from "./Prose.svelte";
    import Recap from "./Recap.svelte";
    import SceneNote from "./SetupNote.svelte";
    import StepSection from "./StepSection.svelte";
    import TimerNote from "./timer/TimerNote.svelte";
    import Rich from "../translation/Rich.svelte";

    const workbench = getWorkbench();
    const inClass = getClassSlots();
    let scrolled = false;
    onMount(() => () => {
        if (scrolled) workbench.returnToStep();
    });
    $effect(() => {
        const { narrow, shown } = workbench.panes;
        if (!narrow || shown === "lesson") untrack(() => workbench.lessonShown());
    });
    const view = workbench.lesson;
    const lesson = $derived(view.lesson);
    const isExam = $derived(isExamLesson(lesson.id));
    const help = $derived(helpWords(view.state.score.help));
    const points = $derived(pointsWords(view.state.points.earned, view.state.points.possible));
    const difficulties: Record<Lesson["difficulty"], Message> = {
        beginner: msg("beginner", undefined, "difficulty"),
        intermediate: msg("intermediate", undefined, "difficulty"),
        advanced: msg("advanced", undefined, "difficulty"),
    };
    const facts = $derived([
        lesson.project
            ? t("project · {hours, plural, one {# hour} other {# hours}}", { hours: Math.ceil(lesson.minutes / 60) })
            : t("{minutes, plural, one {# minute} other {# minutes}}", { minutes: lesson.minutes }),
        translate(difficulties[lesson.difficulty]),
        lesson.practice
            ? lesson.drill
                ? t("drill", undefined, "kind of lesson")
                : t("practice", undefined, "kind of lesson")
            : view.passed > 0 && !isExam && !lesson.project
              ? points
              : t("{points, plural, one {# point} other {# points}}", { points: view.state.points.possible }),
        ...(help ? [help] : []),
    ]);
    $effect(() => {
        const { current } = view;
        if (current && view.step(current.id).kind !== "locked") untrack(() => workbench.reachStep(current));
    });
    const next = $derived(workbench.nextLesson);
    /**
     * Decided once: a step may pass by itself just after a file was saved, and if this closed then, Check would move away from
     * under a click that has begun.
     */
    const begins = untrack(() => view.passed === 0);

    const firstFailure = new FirstFailure(workbench.commands);
    let article: HTMLElement;
    $effect(() => {
        if (view.current) firstFailure.follow(article, view.current.id, view.step(view.current.id));
    });
</script>

{#snippet text(markdown: string)}<Prose {markdown} />{/snippet}

<article
    class="lesson"
    id="lesson"
    aria-labelledby="lesson-title"
    bind:this={article}
    onscroll={({ currentTarget }) => (scrolled = currentTarget.scrollTop > 0)}
    {@attach firstFailure.watch}
>
    <header>
        <h1 id="lesson-title" tabindex="-1" lang={lesson.language}>{lesson.title}</h1>
        <p class="facts">
            {#if lesson.challenge}<ChallengeTag />{/if}
            {facts.join(" · ")}
        </p>
        {#if inClass}<inClass.Notes lesson={lesson.id} />{/if}
        {#if lesson.challenge}
            <p class="rules">
                {t(
                    "{met} of {goals, plural, one {# goal} other {# goals}} met. Each goal counts separately, and no solution is shown.",
                    { met: view.passed, goals: lesson.steps.length },
                )}
            </p>
        {/if}
        {#if lesson.drill && workbench.drill}
            <Later load={() => import("../practice/PreviousAttempt.svelte")} props={{ drill: workbench.drill }} />
        {/if}
        <Prose markdown={lesson.introduction} />
        {#if lesson.objectives.length > 0 && !isExam && !lesson.drill}
            <details open={begins}>
                <summary>{t("What you will learn")}</summary>
                <ul lang={lesson.language}>
                    {#each lesson.objectives as objective (objective)}<li>{objective}</li>{/each}
                </ul>
            </details>
        {/if}
        {#if inClass && (lesson.project ?? lesson.steps.some(step => step.manual))}<inClass.OwnWork
                lesson={lesson.id}
            />{/if}
        {#if lesson.prepare}<SceneNote {view} place={LESSON_SCENE} scene={lesson.prepare} />{/if}
        {#if view.timer}<TimerNote {view} timer={view.timer} />{/if}
    </header>
    <div class="steps" hidden={view.timer?.phase.kind === "waiting"}>
        {#if lesson.project}<Later load={() => import("../project/Rubric.svelte")} />
        {:else}
            {#each lesson.steps as step, index (step.id)}
                <StepSection {step} number={index + 1} />
            {/each}
        {/if}
    </div>
    {#if lesson.drill}
        {#if workbench.drill}
            <Later load={() => import("../practice/DrillEnd.svelte")} props={{ drill: workbench.drill }} />
        {/if}
    {:else if lesson.project}<!-- it is complete when it is submitted -->
    {:else if view.state.finished && isExam}
        <footer>
            <h2 id="lesson-end" tabindex="-1">{t("Challenge complete")}</h2>
            <button class="button" onclick={() => workbench.startPage?.open("course")}>{t("Exam overview")}</button>
        </footer>
    {:else if view.state.finished}
        <footer>
            <h2 id="lesson-end" tabindex="-1">{t("Lesson complete")}</h2>
            <p>
                {lesson.practice
                    ? t("{steps, plural, =1 {You passed the only step.} other {You passed all # steps.}}", {
                          steps: lesson.steps.length,
                      })
                    : t(
                          "{steps, plural, =1 {You passed the only step} other {You passed all # steps}} and earned {earned, number} of {possible, plural, one {# point} other {# points}}.",
                          {
                              steps: lesson.steps.length,
                              earned: view.state.points.earned,
                              possible: view.state.points.possible,
                          },
                      )}
                {#if lesson.steps.some(step => step.manual)}{t("Staff give the points for your written answers.")}{/if}
                {#if help}{t("Help used: {help}.", { help })}{/if}
            </p>
            {#if lesson.recap}
                <div class="recap card"><Recap recap={lesson.recap} lang={lesson.language} {text} /></div>
            {:else if lesson.objectives.length > 0}
                <div class="learnt">
                    <h3>{t("What you can do now")}</h3>
                    <ul lang={lesson.language}>
                        {#each lesson.objectives as objective (objective)}<li>{objective}</li>{/each}
                    </ul>
                </div>
            {/if}
            {#if next}
                <button class="button primary" onclick={() => workbench.openLesson(next.id)}
                    ><Rich text={msg("Next lesson: <name>{title}</name>", { title: next.title })}
                        >{#snippet name(title)}<span lang={lesson.language}>{title}</span>{/snippet}</Rich
                    ></button
                >
            {:else}
                <p>{t("This was the last lesson of the course.")}</p>
                {#if workbench.startPage}<button class="button" onclick={() => workbench.startPage?.open("course")}
                        >{t("The whole course")}</button
                    >{/if}
            {/if}
            {#if workbench.startPage && workbench.course?.drills}
                <button class="button" onclick={() => workbench.startPage?.open("practice")}
                    >{t("Practise with drills")}</button
                >
            {/if}
            {#if workbench.startPage?.list.handIns}
                <HandInButton handIns={workbench.startPage.list.handIns} subject={lessonSubject(lesson)} />
            {/if}
        </footer>
    {:else if lesson.recap && !lesson.challenge && !lesson.withheld && view.timer?.phase.kind !== "waiting"}
        <details class="recap ahead">
            <summary>{t("Recap")}</summary>
            <Recap recap={lesson.recap} lang={lesson.language} {text} />
        </details>
    {/if}
    <LessonTurns />
</article>

<style>
    .lesson {
        position: relative;
        height: 100%;
        overflow-y: auto;
        background: var(--chrome);
        container-type: inline-size;
    }
    header {
        display: grid;
        gap: 10px;
        padding: 20px 20px 18px;
    }
    header > :global(*) {
        min-width: 0;
    }
    h1 {
        font-size: var(--text-xl);
        letter-spacing: -0.012em;
    }
    h1:focus-visible {
        outline: none;
    }
    .facts {
        margin-top: -6px;
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    .rules,
    details {
        color: var(--ink-2);
        font-size: var(--text-m);
    }
    summary {
        width: fit-content;
        cursor: pointer;
        font-weight: 500;
    }
    details ul {
        display: grid;
        gap: 3px;
        margin-top: 6px;
        padding-left: 1.3em;
    }
    .steps {
        border-bottom: 1px solid var(--line);
    }
    footer {
        display: grid;
        gap: 8px;
        justify-items: start;
        padding: 20px 20px 28px;
        background: var(--pass-soft);
    }
    footer h2 {
        color: var(--pass);
        font-size: var(--text-l);
    }
    footer h2:focus-visible {
        outline: none;
    }
    footer h3 {
        font-size: var(--text-m);
    }
    .recap {
        color: var(--ink);
        font-size: 14px;
    }
    .card {
        justify-self: stretch;
        min-width: 0;
        margin: 4px 0 6px;
        padding: 14px;
        border: 1px solid var(--line);
        border-radius: var(--radius-l);
        background: var(--paper);
    }
    .ahead {
        padding: 12px 20px;
        border-bottom: 1px solid var(--line);
    }
    .ahead[open] > summary {
        margin-bottom: 10px;
    }
    .learnt ul {
        display: grid;
        gap: 3px;
        margin: 4px 0 6px;
        padding-left: 1.3em;
        font-size: var(--text-m);
    }
</style>
