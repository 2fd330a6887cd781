<script lang="ts">
    import { onMount, untrack } from "svelte";
    import { getWorkbench } from "../context";
    import { isExamLesson } from "../../../course/format/lesson-address";
    import { LESSON_SCENE } from "../../../course/runner/lesson-setups";
    import { getClassSlots } from "../class/slots";
    import ChallengeTag from "../common/ChallengeTag.svelte";
    import Later from "../common/Later.svelte";
    import { plural } from "../common/format";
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
    const allSteps = $derived(lesson.steps.length === 1 ? "the only step" : `all ${lesson.steps.length} steps`);
    const facts = $derived([
        lesson.project
            ? `project · ${plural(Math.ceil(lesson.minutes / 60), "hour")}`
            : plural(lesson.minutes, "minute"),
        lesson.difficulty,
        lesson.practice
            ? lesson.drill
                ? "drill"
                : "practice"
            : view.passed > 0 && !isExam && !lesson.project
              ? points
              : plural(view.state.points.possible, "point"),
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
                {view.passed} of {plural(lesson.steps.length, "goal")} met. Each goal counts separately, and no solution is
                shown.
            </p>
        {/if}
        {#if lesson.drill && workbench.drill}
            <Later load={() => import("../practice/PreviousAttempt.svelte")} props={{ drill: workbench.drill }} />
        {/if}
        <Prose markdown={lesson.introduction} />
        {#if lesson.objectives.length > 0 && !isExam && !lesson.drill}
            <details open={begins}>
                <summary>What you will learn</summary>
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
            <h2 id="lesson-end" tabindex="-1">Challenge complete</h2>
            <button class="button" onclick={() => workbench.startPage?.open("course")}>Exam overview</button>
        </footer>
    {:else if view.state.finished}
        <footer>
            <h2 id="lesson-end" tabindex="-1">Lesson complete</h2>
            <p>
                You passed {allSteps}{lesson.practice ? "" : ` and earned ${points}`}.
                {#if lesson.steps.some(step => step.manual)}Staff give the points for your written answers.{/if}
                {#if help}Help used: {help}.{/if}
            </p>
            {#if lesson.recap}
                <div class="recap card"><Recap recap={lesson.recap} lang={lesson.language} {text} /></div>
            {:else if lesson.objectives.length > 0}
                <div class="learnt">
                    <h3>What you can do now</h3>
                    <ul lang={lesson.language}>
                        {#each lesson.objectives as objective (objective)}<li>{objective}</li>{/each}
                    </ul>
                </div>
            {/if}
            {#if next}
                <button class="button primary" onclick={() => workbench.openLesson(next.id)}
                    >Next lesson: <span lang={lesson.language}>{next.title}</span></button
                >
            {:else}
                <p>This was the last lesson of the course.</p>
                {#if workbench.startPage}<button class="button" onclick={() => workbench.startPage?.open("course")}
                        >The whole course</button
                    >{/if}
            {/if}
            {#if workbench.startPage && workbench.course?.drills}
                <button class="button" onclick={() => workbench.startPage?.open("practice")}
                    >Practise with drills</button
                >
            {/if}
            {#if workbench.startPage?.list.handIns}
                <HandInButton handIns={workbench.startPage.list.handIns} subject={lessonSubject(lesson)} />
            {/if}
        </footer>
    {:else if lesson.recap && !lesson.challenge && !lesson.withheld && view.timer?.phase.kind !== "waiting"}
        <details class="recap ahead">
            <summary>Recap</summary>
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
