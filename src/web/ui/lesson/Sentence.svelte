<script lang="ts">
    import type { Translatable } from "../../../shared/i18n/message";
    import { translate } from "../../../shared/i18n/translate";

    /** A sentence that may have code in backticks. It can contain the guest's words, so it is rendered as text, never as markup. */
    let { text }: { text: Translatable } = $props();
    const shown = $derived(translate(text));
    const parts = $derived(shown.split(/`([^`]+)`/));
</script>

<!-- Replaced as a whole, since a translation may reorder its parts. -->
{#key shown}<span
        >{#each parts as part, index (index)}{#if index % 2 === 1}<code
                    >{#each part.split(/(\s+)/) as word, at (at)}{#if word.includes("-")}<span class="word">{word}</span
                            >{:else}{word}{/if}{/each}</code
                >{:else}{part}{/if}{/each}</span
    >{/key}
