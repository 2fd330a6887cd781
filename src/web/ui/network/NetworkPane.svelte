<script lang="ts">
    import ListX from "@lucide/svelte/icons/list-x";
    import { msg } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import Rich from "../translation/Rich.svelte";
    import Connections from "./Connections.svelte";
    import ExchangeRow from "./ExchangeRow.svelte";
    import MirrorSwitch from "./MirrorSwitch.svelte";
    import OnlineSwitch from "./OnlineSwitch.svelte";
    import StandInSwitch from "./StandInSwitch.svelte";
    import TransferRows from "./TransferRows.svelte";
    import { exchangeWords, whoWordsFor, type Who } from "./words";

    const whoWords = whoWordsFor(getWorkbench().machine);
    const view = getWorkbench().network;
    // most servers have no mirror, and most courses no frozen project
    const offered = (who: Who) =>
        view.who === who || (who === "mirror" ? view.usedMirror : who === "frozen" ? view.usedFrozen : who !== "open");
    const choices = $derived((Object.keys(whoWords) as Who[]).filter(offered));

    $effect(() => {
        const timer = setInterval(() => view.tick(), 1_000);
        return () => clearInterval(timer);
    });
</script>

<section class="side-pane" aria-label={t("Network")}>
    <div class="side-bar" role="search" aria-label={t("Requests")}>
        <input
            aria-label={t("Filter by address")}
            placeholder={t("Filter")}
            bind:value={view.words}
            spellcheck="false"
            autocomplete="off"
            autocapitalize="off"
            onkeydown={event => {
                if (event.key === "Escape") view.words = "";
            }}
        />
        <select
            aria-label={t("Served by")}
            value={view.who}
            onchange={event => (view.who = event.currentTarget.value as Who | "all")}
        >
            <option value="all">{t("All")}</option>
            {#each choices as who (who)}<option value={who}>{translate(whoWords[who].short)}</option>{/each}
        </select>
        <button
            class="icon-button"
            aria-label={t("Clear the list")}
            title={t("Clear")}
            disabled={view.count === 0}
            onclick={() => view.clear()}><ListX size={16} /></button
        >
    </div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
    <div class="side-body" tabindex="0" role="group" aria-label={t("Network requests")}>
        {#if view.connections.length > 0}<Connections />{/if}
        {#if view.entries.length > 0}
            <table class="full-table">
                <caption class="visually-hidden">{t("The machine's requests to its internet, newest first")}</caption>
                <colgroup><col /><col class="who" /><col class="size" /><col class="time" /></colgroup>
                <thead
                    ><tr
                        ><th scope="col">{t("Request")}</th><th scope="col" class="who">{t("Served by")}</th><th
                            scope="col"
                            class="size">{t("Size")}</th
                        ><th scope="col" class="time">{t("Time", undefined, "duration")}</th></tr
                    ></thead
                >
                {#each view.entries as entry (entry.id)}
                    {#if entry.kind === "transfer"}
                        <TransferRows transfer={entry.transfer} />
                    {:else}
                        <tbody><ExchangeRow {...exchangeWords(entry.exchange)} exchange={entry.exchange} /></tbody>
                    {/if}
                {/each}
            </table>
        {:else if view.count > 0 && view.connections.length === 0}
            <div class="nothing">
                <h2>{t("No requests match the filter")}</h2>
                <button
                    class="button"
                    onclick={() => {
                        view.words = "";
                        view.who = "all";
                    }}>{t("Show all")}</button
                >
            </div>
        {:else if view.count === 0}
            <div class="nothing">
                <h2>{t("No requests yet")}</h2>
                <p>
                    <Rich
                        text={msg(
                            "Requests from processes in the machine appear here, with what served them. Try <code>docker pull</code> or <code>pip install</code>.",
                        )}
                    />
                </p>
            </div>
        {/if}
    </div>
    {#if view.mirror}<MirrorSwitch />{/if}
    <StandInSwitch />
    {#if view.canGoOnline}<OnlineSwitch />{/if}
    <div class="visually-hidden" role="status">{view.announcement}</div>
</section>

<style>
    select {
        max-width: 130px;
    }
    table {
        table-layout: fixed;
    }
    table thead th {
        position: sticky;
        top: 0;
        z-index: 1;
        padding: 7px 8px 6px;
        background: var(--paper);
        box-shadow: inset 0 -1px 0 var(--line);
        color: var(--ink-3);
        font-size: var(--text-xs);
        font-weight: 500;
        text-align: left;
    }
    table thead th:first-child {
        padding-left: 26px;
    }
    table thead th.size,
    table thead th.time {
        text-align: right;
    }
    table :global(tbody) {
        border-bottom: 1px solid var(--line);
    }
    table :global(th) {
        padding: 0;
        text-align: left;
        vertical-align: top;
    }
    table :global(td) {
        padding: 7px 8px 5px;
        color: var(--ink-2);
        font-size: var(--text-xs);
        font-variant-numeric: tabular-nums;
        vertical-align: top;
        white-space: nowrap;
    }
    col.who {
        width: 98px;
    }
    col.size {
        width: 70px;
    }
    /* narrow: no column, even for the rows that span all columns */
    col.time {
        width: 0;
    }
    table :global(:is(td, th).time) {
        display: none;
    }
    table :global(td.size) {
        text-align: right;
    }
    table :global(td.who) {
        padding-left: 8px;
        text-align: left;
        white-space: normal;
    }
    /* without its cells, the sizes move up one column */
    @container (max-width: 329px) {
        col.who {
            width: 70px;
        }
        col.size {
            width: 0;
        }
        table :global(:is(td, th).who) {
            display: none;
        }
    }
    @container (min-width: 440px) {
        col.time {
            width: 74px;
        }
        table :global(:is(td, th).time) {
            display: table-cell;
        }
    }
</style>
