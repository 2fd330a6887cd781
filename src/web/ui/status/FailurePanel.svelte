<script lang="ts">
    import { t, translate } from "../../../shared/i18n/translate";
    import { chain } from "../common/explain";
    import { getWorkbench } from "../context";
    import { moment } from "../checkpoints/titles";
    import { reattachLabel } from "../placement/recovery";

    const workbench = getWorkbench();
    const state = $derived(workbench.machine.state);
    /** When the machine was kept last. */
    const kept = $derived(workbench.kept?.state.at);
    const { placement } = workbench.machine;
</script>

{#if state.kind === "failed" && !workbench.machine.leaving}
    {@const reattach = placement?.onServer ? reattachLabel(state.error) : undefined}
    <div class="failure" role="alert">
        <div class="words">
            <h2>{translate(state.error.texts.message)}</h2>
            <p>
                {translate(state.error.texts.advice)}
                {#if kept !== undefined}{t(
                        "You can restore the checkpoint saved at {time}. A fresh machine has your files, but not your containers and images.",
                        { time: moment(kept) },
                    )}{:else if !reattach}{t(
                        "A restart keeps your files. Containers and images that you built are lost.",
                    )}{/if}
            </p>
            <details>
                <summary>{t("Details")}</summary>
                <ol lang="en" translate="no">
                    {#each chain(state.error) as line, index (index)}<li>{line}</li>{/each}
                </ol>
            </details>
        </div>
        {#if kept !== undefined}
            <button class="button primary" onclick={() => workbench.kept?.goOn()}>{t("Restore last checkpoint")}</button
            >
        {/if}
        {#if reattach}
            <button class="button primary" onclick={() => placement?.reattach()}>{reattach}</button>
        {:else}
            <button class="button" class:primary={kept === undefined} onclick={() => workbench.restartMachine()}
                >{kept !== undefined ? t("Start a fresh machine") : t("Restart the machine")}</button
            >
        {/if}
        {#if placement?.onServer}
            <button class="button" onclick={() => placement.fallBack()}>{t("Run in this tab")}</button>
        {/if}
    </div>
{/if}

<style>
    .failure {
        display: flex;
        flex-wrap: wrap;
        align-items: flex-start;
        gap: 10px 20px;
        padding: 12px 16px;
        border-bottom: 1px solid var(--line);
        background: var(--fail-soft);
    }
    .words {
        flex: 1 1 300px;
        min-width: 0;
    }
    h2 {
        color: var(--fail);
        font-size: var(--text-m);
    }
    p {
        margin-top: 2px;
        color: var(--ink-2);
    }
    details {
        margin-top: 5px;
        color: var(--ink-2);
        font-size: var(--text-s);
    }
    summary {
        width: fit-content;
        cursor: pointer;
    }
    ol {
        margin-top: 4px;
        padding-left: 18px;
        font-family: var(--mono);
        overflow-wrap: anywhere;
    }
</style>
