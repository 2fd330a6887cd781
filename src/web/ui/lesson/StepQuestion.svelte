<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import type { Question, Step } from "../../../course/format/lesson";
    import type { LessonView } from "./lesson-view.svelte";
    import QuestionField from "./QuestionField.svelte";
    import Sentence from "./Sentence.svelte";

    /** A question in its step: with the price of a wrong answer, or the explanation of a wrong prediction. */
    let { view, step, question, onenter }: { view: LessonView; step: Step; question: Question; onenter: () => void } =
        $props();
    const price = $derived(view.state.prices[step.id]?.wrongGuess ?? 0);
    const explanation = $derived(view.state.explanations[question.id]);
    const note = $derived(
        question.prediction
            ? t("This is a prediction: a wrong one costs nothing.")
            : price > 0 && !question.written
              ? question.choices.length > 0
                  ? t("Each wrong choice that you select costs {price, plural, one {# point} other {# points}}.", {
                        price,
                    })
                  : t("Each wrong answer costs {price, plural, one {# point} other {# points}}.", { price })
              : undefined,
    );
</script>

<div id="question-{question.id}" class="question">
    <QuestionField
        {question}
        {note}
        answer={view.answerTo(question.id)}
        onanswer={text => view.answer(question.id, text)}
        ontype={text => view.draft(question.id, text)}
        {onenter}
    />
    {#if question.prediction}
        <div aria-live="polite">
            {#if explanation}
                <div class="explanation">
                    <p><Sentence text={explanation} /></p>
                    <p class="next">{t("Change your answer to match what happened.")}</p>
                </div>
            {/if}
        </div>
    {/if}
</div>

<style>
    .question {
        scroll-margin-block: 12px;
    }
    .explanation {
        margin-top: 8px;
        padding: 9px 14px;
        border-radius: 7px;
        background: var(--accent-soft);
        font-size: var(--text-m);
        line-height: 1.5;
        overflow-wrap: anywhere;
    }
    .next {
        margin-top: 4px;
        color: var(--ink-2);
    }
</style>
