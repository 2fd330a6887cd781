<script lang="ts">
    import {
        isEndless,
        scriptedCommand,
        type Action,
        type CommandAction,
    } from "../../../../authoring/studio/recording/take";
    import { stablePhrases } from "../../../../course/proposals/volatile";
    import TickedRow from "./TickedRow.svelte";

    let { action = $bindable(), isStep, mayAsk }: { action: Action; isStep: boolean; mayAsk: boolean } = $props();

    function togglePrediction(command: CommandAction): void {
        const [answer = command.printed.trim().split("\n")[0]!] = stablePhrases(command.printed);
        command.prediction = command.prediction
            ? undefined
            : { ask: "What will this command print?", answer, others: "" };
    }
</script>

<TickedRow label="Keep {action.kind === 'save' ? action.path : action.command}" bind:isTicked={action.isKept}>
    {#if action.kind === "save"}
        <p>Save <code>{action.path}</code></p>
        {#if isStep && action.isNew}
            <label class="form-choice form-note"
                ><input type="checkbox" bind:checked={action.isStartFile} />Students start with this file</label
            >
        {/if}
    {:else}
        {@const command = action}
        <textarea
            class="studio-code command"
            aria-label="Command"
            spellcheck="false"
            required={action.isKept}
            bind:value={action.command}
            oninput={() => Object.assign(command, { code: 0, isKept: true })}></textarea>
        {#if isEndless(action) && scriptedCommand(action) !== undefined}
            <p class="form-note">
                What you typed in this shell is not recorded. Students get the command to copy, and the solution runs <code
                    >{scriptedCommand(action)}</code
                >.
            </p>
        {:else if action.code === undefined && !isEndless({ ...action, code: 0 })}
            <p class="form-note">
                It was still running when you stopped. If it never exits and is ticked, students get it to copy.
                <button type="button" class="button" onclick={() => Object.assign(command, { code: 0, isKept: true })}
                    >It exits by itself: keep it</button
                >
            </p>
        {:else if isEndless(action)}
            <p class="form-note">
                It does not exit by itself, so no solution can run it. If it is ticked, students get it to copy.
            </p>
        {:else if action.code !== 0}
            <p class="form-note">It failed with exit status {action.code}.</p>
        {/if}
        {#if action.isKept && action.printed.trim() !== "" && !isEndless(action)}
            <details>
                <summary>Output</summary>
                <textarea class="studio-code output" aria-label="Output" readonly value={action.printed.trim()}
                ></textarea>
                {#if mayAsk}<label class="form-choice"
                        ><input
                            type="checkbox"
                            checked={action.prediction !== undefined}
                            onchange={() => togglePrediction(command)}
                        />Ask students to predict it</label
                    >{/if}
            </details>
            {#if mayAsk && action.prediction}
                <div class="form">
                    <label class="form-field"
                        >Question<input class="form-input" required bind:value={action.prediction.ask} /></label
                    >
                    <label class="form-field"
                        >Right answer, from the output<input
                            class="form-input"
                            required
                            bind:value={action.prediction.answer}
                        /></label
                    >
                    <label class="form-field"
                        >Wrong choices, one per line<textarea
                            class="form-input"
                            placeholder="Without any, students type the answer"
                            bind:value={action.prediction.others}></textarea></label
                    >
                </div>
            {/if}
        {/if}
    {/if}
</TickedRow>

<style>
    .command,
    .output {
        width: 100%;
        border: 0;
        border-radius: var(--radius);
        resize: none;
    }
    .command {
        padding: 1px 0;
        border-bottom: 1px dotted var(--ink-3);
        border-radius: 0;
        background: none;
    }
    .command:hover {
        background: var(--hover);
    }
    .output {
        max-height: 140px;
        padding: 4px 8px;
        background: var(--sunken);
    }
</style>
