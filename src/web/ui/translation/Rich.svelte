<!--
A message with tags, so that a sentence with a link or emphasis is translated whole. `b`, `strong`, `em`, `code` and `kbd`
become those elements. Any other tag needs a snippet of its name, which is given the tag's content.
-->
<script lang="ts">
    import type { Snippet } from "svelte";
    import type { Message } from "../../../shared/i18n/message";
    import { richParts, type RichPart } from "../../../shared/i18n/translate";

    type Tag = Snippet<[content: string]>;
    let { text, ...tags }: { text: Message; [tag: string]: Tag | Message } = $props();

    const ELEMENTS = ["b", "strong", "em", "code", "kbd"];
    const plain = (parts: RichPart[]): string =>
        parts.map(part => (typeof part === "string" ? part : plain(part.children))).join("");
</script>

{#snippet show(parts: RichPart[])}
    {#each parts as part, index (index)}
        {#if typeof part === "string"}{part}{:else if part.tag in tags}
            {@render (tags[part.tag] as Tag)(plain(part.children))}
        {:else if ELEMENTS.includes(part.tag)}
            <svelte:element this={part.tag}>{@render show(part.children)}</svelte:element>
        {/if}
    {/each}
{/snippet}

{@render show(richParts(text))}
