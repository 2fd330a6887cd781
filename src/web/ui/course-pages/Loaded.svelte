<!-- Content that a page fetches when it is shown, and again on request if that failed. -->
<script lang="ts" generics="Content">
    import { untrack, type Snippet } from "svelte";
    import { DrydockError, messageOf } from "../../../shared/errors";
    import { language } from "../translation/language.svelte";

    let { what, load, children }: { what: string; load: () => Promise<Content>; children: Snippet<[Content]> } =
        $props();
    let attempt = $state(0);
    // what `load` reads changes whenever progress is read, and the content must not flash for that
    const loading = $derived((void attempt, void language.chosen, untrack(load)));
</script>

{#await loading}
    <p role="status">Loading the {what}…</p>
{:then content}
    {@render children(content)}
{:catch error}
    <h1>Could not load the {what}</h1>
    <p role="alert">{messageOf(error)} {error instanceof DrydockError ? error.advice : ""}</p>
    <button class="button" onclick={() => attempt++}>Try again</button>
{/await}

<style>
    h1 {
        font-size: var(--text-xl);
    }
    p {
        margin: 8px 0;
        color: var(--ink-2);
    }
</style>
