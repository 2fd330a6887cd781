<!-- One question of a review. It takes one answer, and then shows the right one. -->
<script lang="ts">
    import { translateQuestion } from "../../../course/format/translation/translate-lesson";
    import { lessonTranslations } from "../translation/lesson-translations.svelte";
    import Rich from "../translation/Rich.svelte";
    import { t, translate } from "../../../shared/i18n/translate";
    import { msg, type Translatable } from "../../../shared/i18n/message";
    import { judge, type ReviewQuestion } from "../../../course/practice/questions";
    import { textOf } from "../../../shared/errors";
    import QuestionField from "../lesson/QuestionField.svelte";
    import Sentence from "../lesson/Sentence.svelte";
    import { addressOf } from "../routes/address";

    interface Props {
        asked: ReviewQuestion;
        /** "Question 2 of 8". */
        heading: string;
        missed: boolean;
        isLast: boolean;
        onanswered: (outcome: "passed" | "failed") => void;
        onnext: () => void;
    }
    let { asked, heading, missed, isLast, onanswered, onnext }: Props = $props();
    const { lesson, step, question, answer, explanation } = $derived(asked);
    const shown = $derived(lessonTranslations.textsOf(lesson));
    let text = $state("");
    let retry = $state.raw<Translatable>("");
    let result = $state<"right" | "wrong" | "unknown">();
    const focus = (element: HTMLElement): void => element.focus();
    const take = (given: string): void => void ((text = given), (retry = ""));

    function settle(found: NonNullable<typeof result>): void {
        if (result) return; // a second submit may be under way
        result = found;
        retry = "";
        onanswered(found === "right" ? "passed" : "failed");
    }

    async function check(event: SubmitEvent): Promise<void> {
        event.preventDefault();
        const verdict = await judge(asked, text).catch((thrown: unknown) => ({ retry: textOf(thrown) }));
        if ("retry" in verdict) retry = verdict.retry;
        else settle(verdict.outcome === "passed" ? "right" : "wrong");
    }
</script>

<form onsubmit={check}>
    <div>
        <h2 tabindex="-1" {@attach focus}>{heading}</h2>
        <p class="facts">
            <span lang={shown.language}>{shown.translate(lesson.title)}</span>{missed
                ? ` · ${t("You got this wrong last time.")}`
                : ""}
        </p>
    </div>
    <fieldset disabled={result !== undefined} lang={shown.language} role="presentation">
        <QuestionField
            question={translateQuestion(question, shown.translate)}
            answer={text}
            onanswer={take}
            ontype={take}
        />
    </fieldset>
    {#if result}
        <div
            class="result {result}"
            role="group"
            aria-labelledby="review-verdict"
            aria-describedby="review-answer"
            tabindex="-1"
            {@attach focus}
        >
            <h3 id="review-verdict">
                {{ right: t("Correct"), wrong: t("Not correct"), unknown: t("Here is the answer") }[result]}
            </h3>
            <div id="review-answer">
                {#if result !== "right"}
                    <p>
                        {t("{count, plural, one {The right answer:} other {The right answers:}}", {
                            count: answer.length,
                        })}
                    </p>
                    <ul lang={shown.language}>
                        {#each answer as one, index (index)}<li><Sentence text={shown.translate(one)} /></li>{/each}
                    </ul>
                {/if}
                {#if explanation}<p lang={shown.language}><Sentence text={shown.translate(explanation)} /></p>{/if}
            </div>
        </div>
        <div class="actions">
            <button class="button primary" type="button" onclick={onnext}
                >{isLast ? t("Finish") : t("Next question")}</button
            >
            <a href={addressOf(lesson.id, step.id)}
                ><Rich text={msg("Open the step: <name>{title}</name>", { title: shown.translate(step.title) })}
                    >{#snippet name(title: string)}<span lang={shown.language}>{title}</span>{/snippet}</Rich
                ></a
            >
        </div>
    {:else}
        {#if retry}<p class="retry" role="alert">{translate(retry)}</p>{/if}
        <div class="actions">
            <button class="button primary" type="submit">{t("Check", undefined, "button")}</button>
            <button class="button" type="button" onclick={() => settle("unknown")}>{t("I don't know")}</button>
        </div>
    {/if}
</form>

<style>
    form {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        gap: 12px;
    }
    h2 {
        font-size: var(--text-l);
    }
    h3 {
        font-size: inherit;
    }
    [tabindex="-1"]:focus-visible {
        outline: none;
    }
    .facts {
        color: var(--ink-2);
        font-size: var(--text-m);
    }
    fieldset {
        min-width: 0;
        margin: 0;
        padding: 0;
        border: 0;
    }
    form :global(code) {
        padding: 1px 4px;
        border-radius: 4px;
        background: var(--sunken);
    }
    /* room for a thumb */
    fieldset :global(.choice) {
        padding-block: 8px;
    }
    .result {
        padding: 10px 14px;
        border-radius: 7px;
        background: var(--accent-soft);
    }
    .result p {
        margin-top: 4px;
    }
    .result ul {
        padding-left: 20px;
        font-weight: 500;
    }
    .right {
        background: var(--pass-soft);
    }
    .right h3 {
        color: var(--pass);
    }
    .wrong {
        background: var(--fail-soft);
    }
    .wrong h3,
    .retry {
        color: var(--fail);
    }
    .actions {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 12px;
        font-size: var(--text-m);
    }
    .button {
        min-height: 38px;
        padding-inline: 16px;
        font-size: var(--text-m);
    }
</style>
