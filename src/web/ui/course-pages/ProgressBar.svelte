<script lang="ts">
    /** Decoration: the words beside it say the same. */
    let { done, of }: { done: number; of: number } = $props();
</script>

<span class="bar" aria-hidden="true"><span style:width="{of === 0 ? 0 : (100 * done) / of}%"></span></span>

<style>
    .bar {
        display: block;
        width: var(--bar-width, 160px);
        max-width: 100%;
        height: 5px;
        flex: none;
        border-radius: 3px;
        background: var(--line-strong);
        overflow: hidden;
    }
    .bar span {
        display: block;
        height: 100%;
        background: var(--pass);
    }
    @media print {
        .bar {
            display: none;
        }
    }
</style>
