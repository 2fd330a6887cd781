<script lang="ts">
    import { answerText } from "../../../shared/domain/choice-ids";
    import { joinChoices, splitChoices } from "../../../shared/domain/several-choices";
    import { t } from "../../../shared/i18n/translate";
    import type { Question } from "../../../course/format/lesson";
    import Sentence from "./Sentence.svelte";

    interface Props {
        question: Question;
        answer: string;
        /** What to know before answering. */
        note?: string | undefined;
        onanswer: (text: string) => void;
        /** Called while an answer is being typed, or chosen with the arrow keys. */
        ontype?: (text: string) => void;
        /** Enter was pressed behind a typed answer. */
        onenter?: () => void;
    }
    let { question, answer, note, onanswer, ontype, onenter }: Props = $props();
    const answered = $derived(answerText(question, answer));
    const chosen = $derived(splitChoices(answered));
    const mark = (choice: string, on: boolean) =>
        onanswer(joinChoices(question.choices.filter(one => (one === choice ? on : chosen.includes(one)))));

    /** A transcript keeps no more of an answer. */
    const LONGEST_WRITTEN = 4_000;

    /** A long answer is saved in each pause, so that a reload does not lose it. */
    let pause: ReturnType<typeof setTimeout> | undefined;
    function typeWritten(text: string): void {
        ontype?.(text);
        clearTimeout(pause);
        pause = setTimeout(() => saveWritten(text), 2_000);
    }
    function saveWritten(text: string): void {
        clearTimeout(pause);
        onanswer(text);
    }

    /** Arrow keys select each radio button that they pass, and passing a choice is no guess. */
    let byArrow = false;
    let reached: string | undefined;
    function select(choice: string): void {
        reached = byArrow ? choice : undefined;
        if (byArrow) ontype?.(choice);
        else onanswer(choice);
        byArrow = false;
    }
    function commit(): void {
        if (reached !== undefined) onanswer(reached);
        reached = undefined;
    }
    function onRadioKey({ key }: KeyboardEvent): void {
        byArrow = key.startsWith("Arrow");
        if (key === " " || key === "Enter") commit();
    }
    function onLeave({ currentTarget, relatedTarget }: FocusEvent): void {
        if (!byArrow && !(currentTarget as Node).contains(relatedTarget as Node | null)) commit();
    }
</script>

<fieldset onfocusout={onLeave}>
    <legend><Sentence text={question.ask} /></legend>
    {#if note}<p class="note">{note}</p>{/if}
    {#if question.several}
        <p class="note">{t("Select all that apply.")}</p>
        {#each question.choices as choice, index (choice)}
            <label class="choice">
                <input
                    type="checkbox"
                    name="question-{question.id}"
                    value={choice}
                    checked={chosen.includes(choice)}
                    onchange={event => mark(choice, event.currentTarget.checked)}
                />
                <span><Sentence text={question.labels?.[index] ?? choice} /></span>
            </label>
        {/each}
    {:else if question.choices.length > 0}
        {#each question.choices as choice, index (choice)}
            <label class="choice">
                <input
                    type="radio"
                    name="question-{question.id}"
                    value={choice}
                    checked={answered === choice}
                    onkeydown={onRadioKey}
                    onkeyup={() => (byArrow = false)}
                    onchange={() => select(choice)}
                />
                <span><Sentence text={question.labels?.[index] ?? choice} /></span>
            </label>
        {/each}
    {:else if question.written}
        <p class="note">{t("Staff mark this answer. At most {most, number} characters.", { most: LONGEST_WRITTEN })}</p>
        <textarea
            rows="6"
            maxlength={LONGEST_WRITTEN}
            aria-label={t("Your answer")}
            value={answer}
            oninput={event => typeWritten(event.currentTarget.value)}
            onchange={event => saveWritten(event.currentTarget.value)}></textarea>
    {:else}
        <input
            class="text"
            type="text"
            value={answer}
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            aria-label={t("Your answer")}
            oninput={event => ontype?.(event.currentTarget.value)}
            onchange={event => onanswer(event.currentTarget.value)}
            onkeydown={event => {
                const { key, altKey, ctrlKey, metaKey, isComposing } = event;
                if (key !== "Enter" || altKey || ctrlKey || metaKey || isComposing) return;
                onanswer(event.currentTarget.value);
                onenter?.();
            }}
        />
    {/if}
</fieldset>

<style>
    fieldset {
        min-width: 0;
        margin: 0;
        padding: 11px 14px 9px;
        border: 1px solid var(--line);
        border-radius: 7px;
        background: var(--paper);
    }
    /* floats: a legend would else stand on the border */
    legend {
        float: left;
        width: 100%;
        padding: 0;
        margin-bottom: 6px;
        font-weight: 500;
    }
    legend + :global(*) {
        clear: both;
    }
    .note {
        color: var(--ink-3);
        font-size: var(--text-s);
    }
    .choice {
        display: flex;
        gap: 9px;
        align-items: flex-start;
        padding: 4px 0;
        cursor: pointer;
    }
    .choice input {
        margin-top: 3px;
    }
    .text {
        width: 100%;
        max-width: 340px;
        padding: 5px 9px;
        border: 1px solid var(--ink-3);
        border-radius: var(--radius);
        background: var(--paper);
        font-family: var(--mono);
        font-size: var(--text-code);
    }
    textarea {
        width: 100%;
        padding: 6px 9px;
        border: 1px solid var(--ink-3);
        border-radius: var(--radius);
        background: var(--paper);
        color: inherit;
        font: inherit;
        resize: vertical;
    }
    fieldset :global(code) {
        font-size: 0.92em;
    }
</style>
