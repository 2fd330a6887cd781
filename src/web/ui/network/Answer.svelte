<script lang="ts">
    import { translate } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import { whoWordsFor, type Who } from "./words";

    const whoWords = whoWordsFor(getWorkbench().machine);

    interface Props {
        who: Who;
        /** Replaces the usual word. */
        text?: string | undefined;
        status?: number | undefined;
        /** Whether to show it under the title, for panes too narrow for a column, instead of in the column. */
        below?: boolean;
    }
    let { who, text, status, below = false }: Props = $props();
</script>

<span class="answer {who}" class:below
    >{text ?? translate(whoWords[who].short)}{#if who === "refused" && status !== undefined}{" "}{status}{/if}</span
>

<style>
    .answer {
        font-size: var(--text-xs);
        font-weight: 400;
        font-variant-numeric: tabular-nums;
        color: var(--ink-2);
    }
    .answer::before {
        content: "";
        display: inline-block;
        width: 7px;
        height: 7px;
        margin-right: 6px;
        border-radius: 4px;
        background: var(--ink-3);
    }
    .bundle::before {
        background: var(--pass);
    }
    .stand-in::before {
        background: var(--warn);
        border-radius: 1px;
    }
    .browser::before,
    .frozen::before,
    .mirror::before {
        background: var(--accent);
    }
    .online::before {
        background: var(--warn);
    }
    .refused::before,
    .failed::before {
        background: var(--fail);
    }
    .open::before,
    .cancelled::before {
        background: none;
        box-shadow: inset 0 0 0 1.5px var(--ink-3);
    }
    .online {
        color: var(--warn);
        font-weight: 600;
    }
    .refused,
    .failed {
        color: var(--fail);
    }
    .below {
        display: none;
    }
    @container (max-width: 329px) {
        .below {
            display: block;
        }
    }
</style>
