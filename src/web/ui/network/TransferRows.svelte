<script lang="ts">
    import { t } from "../../../shared/i18n/translate";
    import type { Transfer } from "../../../sandbox/internet/hub/transfers";
    import { lasting, size } from "../common/format";
    import OpenableRow from "../common/OpenableRow.svelte";
    import { getWorkbench } from "../context";
    import Answer from "./Answer.svelte";
    import ExchangeRow from "./ExchangeRow.svelte";
    import { stepWords, transferSummary, transferTitle, whoOf, type Who } from "./words";

    let { transfer }: { transfer: Transfer } = $props();
    const view = getWorkbench().network;
    const folded = $derived(view.isFolded(transfer.id));
    const answer = $derived.by((): { who: Who; text?: string } => {
        if (transfer.state === "open") return { who: "open", text: t("In progress") };
        if (transfer.state === "failed")
            return transfer.missing ? { who: "refused", text: t("Not here") } : { who: "failed" };
        if (transfer.standIn) return { who: "stand-in" };
        // who moved the bytes, if any were moved
        return {
            who: whoOf(
                transfer.exchanges.findLast(exchange => exchange.bytesDown + exchange.bytesUp > 0) ??
                    transfer.exchanges.at(-1)!,
            ),
        };
    });
    const duration = $derived(
        Math.max(...transfer.exchanges.map(exchange => exchange.ended ?? view.now)) -
            Math.min(...transfer.exchanges.map(exchange => exchange.began)),
    );
</script>

<tbody>
    <OpenableRow bind:open={() => !folded, () => view.fold(transfer.id)} kind="head">
        {#snippet heading()}
            <span class="words"
                ><span class="name whole">{transferTitle(transfer)}</span>{" "}<span class="detail"
                    >{transferSummary(transfer)}</span
                >{" "}<Answer {...answer} below /></span
            >
        {/snippet}
        {#snippet cells()}
            <td class="who"><Answer {...answer} /></td>
            <td class="size">{size(transfer.bytes)}</td>
            <td class="time">{transfer.state === "open" ? "…" : lasting(duration)}</td>
        {/snippet}
    </OpenableRow>
    {#if !folded}
        {#each transfer.steps as step, index (index)}
            {@const { title, detail } = stepWords(step, transfer)}
            {@const instead = step.layer === "exists" ? t("Already exists") : t("Not yet")}
            {#if step.exchange && step.layer !== "exists"}
                <ExchangeRow
                    {title}
                    {detail}
                    exchange={step.exchange}
                    expected={step.size}
                    step
                    missing={step.layer === "missing"}
                />
            {:else}
                <tr class="none">
                    <th scope="row"
                        ><span class="words"
                            ><span class="name">{title}</span>{" "}<span class="detail">{detail}</span>{" "}<span
                                class="detail below">{instead}</span
                            ></span
                        ></th
                    >
                    <td class="who none">{instead}</td>
                    <td class="size"
                        >{#if step.size !== undefined}<span
                                class:saved={step.layer === "exists"}
                                title={step.layer === "exists" ? t("Not transferred") : undefined}
                                >{size(step.size)}</span
                            >{/if}</td
                    >
                    <td class="time"></td>
                </tr>
            {/if}
        {/each}
    {/if}
</tbody>

<style>
    .words {
        display: grid;
        min-width: 0;
    }
    .name {
        overflow: hidden;
        font-size: var(--text-s);
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    .name.whole {
        font-weight: 600;
    }
    .detail {
        color: var(--ink-3);
        font-size: var(--text-xs);
        font-weight: 400;
    }
    .none th {
        padding: 5px 4px 5px 44px;
        font-weight: 400;
        text-align: left;
    }
    td.none {
        color: var(--ink-3);
    }
    .none .name {
        color: var(--ink-2);
    }
    .below {
        display: none;
    }
    @container (max-width: 329px) {
        .below {
            display: block;
        }
    }
    .saved {
        text-decoration: line-through;
    }
</style>
