<script lang="ts">
    import type { BoardLesson, BoardQuestion } from "../../../../classroom/api/model";
    import { staffTypingWords } from "../../../../course/runner/staff-typing";
    import type { TranscriptEntry } from "../../../../course/runner/transcript";
    import { answerText } from "../../../../shared/domain/choice-ids";
    import Sentence from "../../lesson/Sentence.svelte";
    import CheckResults from "./CheckResults.svelte";

    interface Props {
        entries: readonly TranscriptEntry[];
        questions: readonly BoardQuestion[];
        lesson: BoardLesson;
    }
    let { entries, questions, lesson }: Props = $props();
    const PAGE = 100;
    const time = new Intl.DateTimeFormat(undefined, { dateStyle: "short", timeStyle: "medium" });
    const titleOf = (step: string) => lesson.steps.find(({ id }) => id === step)?.title ?? step;
    let count = $state(PAGE);
</script>

{#if entries.length === 0}<p class="form-note">Nothing has happened in this lesson.</p>
{:else}
    <ol aria-label="Transcript, newest first">
        {#each entries.slice(-count).reverse() as entry, index (index)}
            <li>
                <span class="form-note">{time.format(entry.at)}</span>
                <div>
                    {#if entry.kind === "command"}
                        <pre class="typed">$ {entry.command}</pre>
                        {#if entry.staff}<p class="form-note typed">
                                {staffTypingWords(entry.staff, text => `“${text}”`)}
                            </p>{/if}
                        {#if entry.code !== 0}<p class="form-note">exit code {entry.code}</p>{/if}
                    {:else if entry.kind === "answer"}
                        {@const question = questions.find(({ id }) => id === entry.question)}
                        <p class="typed">
                            Answer to “<Sentence text={question?.ask ?? entry.question} />”:
                            <b><Sentence text={answerText(question ?? {}, entry.text)} /></b>
                        </p>
                    {:else}
                        <p class="typed">Check of “{titleOf(entry.step)}”: {entry.passed ? "passed" : "not passed"}</p>
                        {#if !entry.passed}<CheckResults results={entry.results} />{/if}
                    {/if}
                </div>
            </li>
        {/each}
    </ol>
    {#if entries.length > count}<div>
            <button class="button" onclick={() => (count += PAGE)}>Show older entries</button>
        </div>{/if}
{/if}

<style>
    ol {
        padding: 0;
    }
    li {
        display: flex;
        flex-wrap: wrap;
        gap: 0 14px;
        padding: 5px 0;
        border-top: 1px solid var(--line);
    }
    li > span {
        flex: 0 0 11.5em;
    }
    li > div {
        flex: 1 1 18em;
        min-width: 0;
    }
</style>
