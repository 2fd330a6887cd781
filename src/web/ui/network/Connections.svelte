<script lang="ts">
    import X from "@lucide/svelte/icons/x";
    import type { RelayedConnection } from "../../../sandbox/internet/relayed-connection";
    import { t, translate } from "../../../shared/i18n/translate";
    import { size } from "../common/format";
    import { getWorkbench } from "../context";
    import Answer from "./Answer.svelte";

    const view = getWorkbench().network;

    const answerOf = ({ state }: RelayedConnection) =>
        ({
            open: { who: "online" as const, text: t("Connected") },
            closed: { who: "cancelled" as const, text: t("Disconnected") },
            ended: { who: "cancelled" as const, text: t("Ended by you") },
            failed: { who: "failed" as const, text: t("Not connected") },
        })[state];
</script>

<section aria-labelledby="connections-title">
    <header>
        <h2 id="connections-title">{t("Connections to the internet")}</h2>
        <button class="button" disabled={!view.hasOpenConnections} onclick={() => view.endConnection()}
            >{t("End all")}</button
        >
    </header>
    <ul>
        {#each view.connections as connection (connection.id)}
            {@const { id, host, port, bytesUp, bytesDown, problem } = connection}
            <li>
                <div>
                    <span class="address">{host}:{port}</span>
                    <span class="detail">
                        <Answer {...answerOf(connection)} />
                        {problem
                            ? translate(problem)
                            : t("{sent} from the machine, {received} to it", {
                                  sent: size(bytesUp),
                                  received: size(bytesDown),
                              })}
                    </span>
                </div>
                {#if connection.state === "open"}
                    {@const label = t("End the connection to {address}", { address: `${host}:${port}` })}
                    <button class="icon-button" aria-label={label} title={label} onclick={() => view.endConnection(id)}
                        ><X size={16} /></button
                    >
                {/if}
            </li>
        {/each}
    </ul>
</section>

<style>
    header,
    li {
        display: flex;
        align-items: center;
        justify-content: space-between;
        gap: 8px;
        padding: 5px 8px 5px 26px;
        border-bottom: 1px solid var(--line);
    }
    header {
        background: var(--chrome);
    }
    header button {
        flex: none;
    }
    h2 {
        font-size: var(--text-s);
        font-weight: 600;
    }
    ul {
        margin: 0;
        padding: 0;
    }
    div {
        display: grid;
        min-width: 0;
    }
    .address {
        font-family: var(--mono);
        font-size: 12px;
        overflow-wrap: anywhere;
    }
    .detail {
        color: var(--ink-3);
        font-size: var(--text-xs);
        font-variant-numeric: tabular-nums;
    }
    .detail > :global(span) {
        margin-right: 6px;
    }
</style>
