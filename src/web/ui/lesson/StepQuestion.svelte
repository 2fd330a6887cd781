<script lang="ts">
    import type { Question, Step } from "../../../course/format/lesson";
    import { plural } from "../common/format";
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
            ? "This is a prediction: a wrong one costs nothing."
            : price > 0 && !question.written
              ? `Each wrong ${question.choices.length > 0 ? "choice that you select" : "answer"} costs ${plural(price, "point")}.`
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
                    <p class="next">Change your answer to match what happened.</p>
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
