<!-- Messages and announcements, for students and staff alike. -->
<script lang="ts" module>
    export interface ListedMessage {
        key: string;
        author: string;
        at: number;
        /** After the time, such as "to Monday". */
        note?: string | undefined;
        quote?: string | null;
        text: string;
        isOwn: boolean;
    }
</script>

<script lang="ts" generics="Item extends ListedMessage">
    import type { Snippet } from "svelte";
    import { t } from "../../../../shared/i18n/translate";
    import { copyText } from "../../common/clipboard";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import Sentence from "../../lesson/Sentence.svelte";
    import { dateWords } from "../words";
    import { partsOf } from "./message-parts";

    interface Props {
        label: string;
        /** Oldest first. */
        messages: readonly Item[];
        /** Adds a Run button to the commands in others' messages. */
        onrun?: ((command: string) => void) | undefined;
        /** Below each message. */
        actions?: Snippet<[Item]>;
    }
    let { label, messages, onrun, actions }: Props = $props();
    const copying = new Submission();
    let copied = $state<string>();
    const latest = $derived(messages.at(-1)?.key);

    const copy = (text: string, key: string) => copying.run(() => copyText(text).then(() => (copied = key)));

    function showLatest(list: HTMLElement): void {
        // a dialog has no size until it is shown
        if (latest) requestAnimationFrame(() => (list.scrollTop = list.scrollHeight));
    }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
<div class="list" role="log" aria-label={label} tabindex="0" {@attach showLatest}>
    {#each messages as message (message.key)}
        <article class:own={message.isOwn}>
            <p class="form-note">
                <b><bdi>{message.author}</bdi></b> · {dateWords(message.at)}{message.note ? ` · ${message.note}` : ""}
            </p>
            {#if message.quote}<blockquote class="typed"><Sentence text={message.quote} /></blockquote>{/if}
            {#each partsOf(message.text) as part, index (index)}
                {#if part.kind === "text"}<p class="typed"><Sentence text={part.text} /></p>
                {:else}
                    {@const key = `${message.key} ${index}`}
                    <div class="code">
                        <pre class="typed" translate="no">{part.text}</pre>
                        {#if onrun && part.isShell && !message.isOwn}
                            <button class="button" onclick={() => onrun(part.text)}
                                >{t("Run", undefined, "button")}</button
                            >
                        {/if}
                        <button class="button" onclick={() => copy(part.text, key)}
                            >{copied === key ? t("Copied") : t("Copy", undefined, "button")}</button
                        >
                    </div>
                {/if}
            {/each}
            {@render actions?.(message)}
        </article>
    {:else}<p class="form-note">{t("There are none yet.", undefined, "messages")}</p>{/each}
</div>
<Problem text={copying.problem} />

<style>
    .list {
        display: grid;
        align-content: start;
        gap: 8px;
        max-height: 42dvh;
        overflow-y: auto;
    }
    article {
        display: grid;
        gap: 5px;
        min-width: 0;
        margin-right: 24px;
        padding: 8px 10px;
        border: 1px solid var(--line);
        border-radius: var(--radius-l);
        background: var(--chrome);
        overflow-wrap: anywhere;
    }
    .own {
        margin: 0 0 0 24px;
        background: var(--accent-soft);
    }
    blockquote {
        margin: 0;
        padding-left: 8px;
        border-left: 3px solid var(--line-strong);
        color: var(--ink-2);
    }
    .code {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        justify-content: flex-end;
        gap: 6px;
        padding: 5px 5px 5px 9px;
        border-radius: var(--radius);
        background: var(--sunken);
    }
    pre {
        flex: 1 1 14em;
    }
</style>
