<!-- One submitted file: a report rendered, or any text by its lines, which take comments. -->
<script lang="ts">
    import { untrack } from "svelte";
    import { LIMITS } from "../../../../classroom/api/limits";
    import { asText } from "../../../../course/format/file-tree";
    import type { Bytes } from "../../../../shared/bytes/bytes";
    import { saveBlob } from "../../common/save-file";
    import type { MarkingView } from "./marking-view.svelte";
    import { reportHtml } from "./report-html";

    interface Props {
        path: string;
        /** Of all the files. */
        paths: readonly string[];
        read: (path: string) => Promise<Bytes>;
        /** May remove names. */
        shown: (text: string) => string;
        marking: MarkingView;
    }
    let { path, paths, read, shown, marking }: Props = $props();
    /** A browser takes seconds to lay out more. */
    const MOST = { characters: 100_000, lines: 3_000 };
    const loading = untrack(() => read(path));
    const isMarkdown = $derived(/\.(md|markdown)$/i.test(path));
    const comments = $derived(marking.row?.mark?.comments.filter(({ at }) => at?.path === path) ?? []);
    let showsSource = $state(false);
    let line = $state<number>();
    let draft = $state("");

    async function comment(event: SubmitEvent): Promise<void> {
        event.preventDefault();
        if (await marking.comment(draft, null, { path, line: line! })) [line, draft] = [undefined, ""];
    }
</script>

{#await loading}<p role="status">Loading…</p>
{:then bytes}
    {@const whole = asText(bytes)}
    {@const text = shown(whole?.slice(0, MOST.characters) ?? "")}
    {@const lines = text.replace(/\r?\n$/, "").split(/\r?\n/)}
    {#if whole === undefined}<p class="form-note">This is not a text file.</p>
    {:else if isMarkdown && !showsSource}
        {#await reportHtml(text, path, paths, read) then html}
            <!-- eslint-disable-next-line svelte/no-at-html-tags -- reportHtml sanitises -->
            <article aria-label="Rendered report">{@html html}</article>
        {/await}
    {:else}
        <ol>
            {#each lines.slice(0, MOST.lines) as content, index (index)}
                <li>
                    <button
                        aria-label="Comment on line {index + 1}"
                        onclick={() => (line = line === index + 1 ? undefined : index + 1)}>{index + 1}</button
                    >
                    <code>{content}</code>
                    {#each comments.filter(({ at }) => at?.line === index + 1) as one, place (place)}<p class="typed">
                            {one.text}
                        </p>{/each}
                    {#if line === index + 1}
                        <form onsubmit={comment}>
                            <input
                                class="form-input"
                                aria-label="Your comment on line {line}"
                                placeholder="Comment, then Enter"
                                required
                                maxlength={LIMITS.note}
                                bind:value={draft}
                                {@attach (field: HTMLElement) => field.focus()}
                            />
                        </form>
                    {/if}
                </li>
            {/each}
        </ol>
    {/if}
    <div class="form-row">
        {#if isMarkdown}<label class="form-choice"
                ><input type="checkbox" bind:checked={showsSource} />Show its lines</label
            >{/if}
        <button
            class="button"
            onclick={() => saveBlob(path.split("/").at(-1)!, new Blob([bytes], { type: "application/octet-stream" }))}
            >Download</button
        >
        {#if (whole?.length ?? 0) > MOST.characters || lines.length > MOST.lines}<span class="form-note"
                >Download the file to see the rest.</span
            >{/if}
    </div>
{:catch error}<p role="alert">{error.message} {error.advice}</p>{/await}

<style>
    ol,
    article {
        max-height: 52dvh;
        padding: 8px 12px;
        border: 1px solid var(--line);
        border-radius: var(--radius);
        overflow: auto;
        overflow-wrap: anywhere;
    }
    article > :global(* + *) {
        margin-top: 0.7em;
    }
    article :global(:is(ul, ol)) {
        padding-left: 1.35em;
    }
    article :global(pre) {
        white-space: pre-wrap;
    }
    article :global(img) {
        max-width: 100%;
    }
    article :global(:is(th, td)) {
        padding-right: 12px;
        text-align: left;
    }
    ol {
        padding-left: 0;
        list-style: none;
    }
    li {
        display: grid;
        grid-template-columns: 3.4em minmax(0, 1fr);
        align-items: start;
        column-gap: 8px;
    }
    li button {
        min-height: 24px;
        border: 0;
        background: none;
        color: var(--ink-3);
        font: 12px var(--mono);
        text-align: right;
        cursor: pointer;
    }
    li button:hover {
        color: var(--accent);
    }
    li code {
        line-height: 24px;
        white-space: pre-wrap;
    }
    li :is(p, form) {
        grid-column: 2;
        margin-block: 2px;
    }
    li p {
        padding: 4px 8px;
        border-radius: var(--radius);
        background: var(--accent-soft);
    }
</style>
