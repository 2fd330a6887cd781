<script lang="ts">
    import "../../forms/forms.css";
    import { textOf } from "../../../../shared/errors";
    import { msg } from "../../../../shared/i18n/message";
    import { t, translate } from "../../../../shared/i18n/translate";
    import { phaseOf } from "../../../../classroom/api/exams/model";
    import { PLAYGROUND } from "../../../../course/format/lesson-address";
    import ConfirmButton from "../../board/ConfirmButton.svelte";
    import { countdown } from "../../common/format";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { addressOf, START_ADDRESS } from "../../routes/address";
    import { getClassView } from "../class-view.svelte";
    import { dateWords, statusWords } from "../words";
    import Rich from "../../translation/Rich.svelte";
    import ExamResults from "./ExamResults.svelte";
    import { exactTime } from "./words";

    let { id }: { id: string } = $props();
    const view = getClassView();
    const submission = new Submission();
    const { member } = $derived(view);
    const { now } = $derived(view.exams);
    const exam = $derived(view.exams.all.find(one => one.id === id));
    const phase = $derived(exam && phaseOf(exam, now));

    async function start(): Promise<void> {
        await member!.exams.start(id);
        location.assign(addressOf(exam!.lessons[0]!.id));
    }
</script>

<div class="form exam">
    <!-- a new phase removes the button that had the focus -->
    {#key phase}<h1 tabindex="-1" {@attach (heading: HTMLElement) => heading.focus()}>
            <bdi>{exam?.title ?? t("Exam")}</bdi>
        </h1>{/key}
    {#if !member}
        <p>{t("Sign in to the class to take this exam.")}</p>
        <div><button class="button primary" onclick={() => view.open()}>{t("Join or sign in")}</button></div>
    {:else if !member.view}
        <p role="status">
            {"error" in member.status ? translate(textOf(member.status.error)) : t("Loading the exam…")}
        </p>
    {:else if !exam}<p>{t("Your class has no such exam.")}</p>
    {:else if exam.hasLeft}
        <p class="warning" role="alert">
            {t(
                "Your LMS no longer lists you in this course, so the exam is closed to you. Your work is kept. If you are still enrolled, open Drydock from your LMS again, or tell your instructor.",
            )}
        </p>
    {:else if phase === "missed"}<p>{t("This exam is closed, and you did not take it.")}</p>
    {:else if !exam.attempt}
        <p>
            <Rich
                text={msg("Open from <b>{opens}</b> until <b>{closes}</b>.", {
                    opens: dateWords(exam.opens),
                    closes: dateWords(exam.closes),
                })}
            />
            <Rich
                text={exam.extraMinutes > 0
                    ? msg(
                          "You have <b>{minutes, plural, one {# minute} other {# minutes}}</b>, including {extra, plural, one {# minute} other {# minutes}} of extra time.",
                          { minutes: exam.minutes, extra: exam.extraMinutes },
                      )
                    : msg("You have <b>{minutes, plural, one {# minute} other {# minutes}}</b>.", {
                          minutes: exam.minutes,
                      })}
            />
        </p>
        <ul>
            <li>{t("You have one attempt and no hints. The clock keeps running if you close this page.")}</li>
            <li>{t("Your work is saved as you go. Press Check on each goal: only those passed in time count.")}</li>
            <li>{t("You can reload or change computers. Passed goals and workspace files follow you.")}</li>
            <li>
                <Rich text={msg("To test this computer first, open the <link>playground</link>.")}
                    >{#snippet link(text: string)}<a href={addressOf(PLAYGROUND)}>{text}</a>{/snippet}</Rich
                >
            </li>
        </ul>
        {#if phase === "upcoming"}<p>{t("The start button appears here when the exam opens.")}</p>
        {:else}
            {#if exam.closes - now < exam.minutes * 60_000}
                <p class="warning">
                    {t("If you start now, you have {time} until the exam closes.", {
                        time: countdown(exam.closes - now),
                    })}
                </p>
            {/if}
            <div>
                <button class="button primary" aria-disabled={submission.busy} onclick={() => submission.run(start)}
                    >{t("Start the exam")}</button
                >
            </div>
        {/if}
    {:else if phase === "running"}
        <h2>{t("{time} left", { time: countdown(exam.attempt.deadline - now) })}</h2>
        <p>
            {t("Your time ends on {date}.", { date: exactTime(exam.attempt.deadline) })}
            {#if exam.attempt.outage >= 1_000}{t("That includes {time} for a server outage.", {
                    time: countdown(exam.attempt.outage),
                })}{/if}
        </p>
        <ol aria-label={t("Challenges")}>
            {#each exam.lessons as lesson (lesson.id)}<li><a href={addressOf(lesson.id)}>{lesson.title}</a></li>{/each}
        </ol>
        <p class:warning={"error" in member.status}>{statusWords(member.status).long}</p>
        <ConfirmButton
            label={submission.busy ? t("Finishing…") : t("Finish the exam")}
            warning={t("You cannot return to the challenges afterwards.")}
            confirm={t("Finish now")}
            onconfirm={() => submission.run(() => member.exams.finish(id))}
        />
    {:else if exam.released}<ExamResults load={() => member.exams.results(id)} />
    {:else}
        <h2>{exam.attempt.finishedAt === null ? t("Time is up") : t("You have finished")}</h2>
        {#if member.status.kind === "away"}
            <p class="warning" role="alert">
                {translate(textOf(member.status.error))}
                {t(
                    "Keep this page open and tell your instructor. Unsent work stays in this browser, and is sent if you get more time.",
                )}
            </p>
        {:else if exam.attempt.savedAt === null}<p>{t("The server has received no work from you.")}</p>
        {:else}<p>
                {t("The server last received your work on {date}.", { date: exactTime(exam.attempt.savedAt) })}
            </p>{/if}
        <p>{t("Your result appears here when your instructor releases it.")}</p>
    {/if}
    <Problem text={submission.problem} />
    <p><a href={START_ADDRESS}>{t("All assignments and courses")}</a></p>
</div>

<style>
    .exam {
        gap: 16px;
        max-width: 680px;
        margin: 0 auto;
        font-size: var(--text-prose);
        font-variant-numeric: tabular-nums;
        overflow-wrap: anywhere;
    }
    h1 {
        font-size: var(--text-xl);
    }
    .exam :global(h2) {
        font-size: var(--text-l);
    }
    .exam :global(:is(ul, ol)) {
        display: grid;
        gap: 6px;
        padding-left: 22px;
    }
    .warning {
        padding: 10px 14px;
        border-radius: var(--radius);
        background: var(--warn-soft);
    }
</style>
