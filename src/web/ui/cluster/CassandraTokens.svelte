<script lang="ts">
    import { tokenOwners } from "../../../course/format/cluster-setup/kinds/cassandra/roles";
    import { getWorkbench } from "../context";

    const view = getWorkbench().cluster;
</script>

<h2>Token owners</h2>
<dl>
    {#each tokenOwners(view.cassandra) as { container, tokens, share } (container)}
        <div>
            <dt>{view.label(container)}</dt>
            <dd>{(share * 100).toFixed(0)} % of the ring,</dd>
            <dd>{tokens.length === 1 ? `up to ${tokens[0]}` : `in ${tokens.length} ranges`}</dd>
        </div>
    {/each}
</dl>

<style>
    dl,
    dd {
        margin: 0;
        font-size: var(--text-s);
    }
    div {
        display: flex;
        flex-wrap: wrap;
        column-gap: 6px;
        padding: 4px 0;
        border-top: 1px solid var(--line);
        overflow-wrap: anywhere;
    }
    dd {
        color: var(--ink-3);
    }
</style>
