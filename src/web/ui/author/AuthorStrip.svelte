<!-- For the author of the lesson, in `drydock preview`: mistakes in what was saved, as the linter tells them. -->
<script lang="ts">
    import { untrack } from "svelte";
    import { english } from "../../../shared/i18n/translate";
    import type { Readable } from "../../../shared/state/store";
    import { Watched } from "../common/watched.svelte";
    import type { AuthorNews } from "./news";

    let { news }: { news: Readable<AuthorNews> } = $props();
    const watched = new Watched(untrack(() => news));
    const { problems, reload, connected } = $derived(watched.state);
    const mistakes = $derived(problems.filter(({ note }) => !note));
</script>

<section class="strip" class:wrong={mistakes.length > 0 || !connected} aria-label="Preview for the author">
    <p role="status">
        <strong>Preview</strong>
        {#if !connected}The command <code>preview</code> has exited. Start it again to see what you save.
        {:else if mistakes.length > 0}{english("{count, plural, one {# mistake} other {# mistakes}}", {
                count: mistakes.length,
            })} in the files. Checks stay as they were.
        {:else}What you save is shown here.{/if}
        {#if reload && connected}Start files or the lesson setup have changed: reload the page to get them.{/if}
    </p>
    {#if problems.length > 0}
        <ul>
            {#each problems as { file, line, message, advice, code } (`${file}:${line}:${code}:${message}`)}
                <li><code>{file}:{line}</code> {message} <span>{advice}</span></li>
            {/each}
        </ul>
    {/if}
</section>

<style>
    .strip {
        flex: none;
        max-height: 30vh;
        overflow-y: auto;
        padding: 6px 14px;
        border-bottom: 1px solid var(--line);
        background: var(--accent-soft);
        font-size: var(--text-s);
    }
    .wrong {
        background: var(--fail-soft);
    }
    ul {
        display: grid;
        gap: 4px;
        margin: 4px 0 2px;
        padding-left: 1.3em;
        overflow-wrap: anywhere;
    }
    span {
        color: var(--ink-2);
    }
</style>
