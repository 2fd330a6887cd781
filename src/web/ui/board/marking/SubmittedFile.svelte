<!-- One submitted file: a report rendered, or any text by its lines, which take comments. -->
<script lang="ts">
    import { tick, untrack } from "svelte";
    import { LIMITS } from "../../../../classroom/api/limits";
    import { asText } from "../../../../course/format/file-tree";
    import type { Bytes } from "../../../../shared/bytes/bytes";
    import { saveBlob } from "../../common/save-file";
    import { isSameLine } from "./draft";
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
    const draftAt = (line: number) => marking.draft.lines.find(one => isSameLine(one, { path, line }));
    let showsSource = $state(untrack(() => marking.draft.lines.some(one => one.path === path)));

    /** A field with text in it stays open. */
    async function toggle(line: number, button: HTMLElement): Promise<void> {
        const open = draftAt(line);
        if (!open) marking.draft.lines.push({ path, line, text: "" });
        else if (!open.text) marking.draft.lines = marking.draft.lines.filter(one => one !== open);
        await tick();
        button.parentElement?.querySelector("input")?.focus();
    }

    function save(event: SubmitEvent & { currentTarget: HTMLElement }): void {
        event.preventDefault();
        // saving removes the field, and the focus would go with it
        event.currentTarget.closest("li")!.querySelector("button")!.focus();
        void marking.saveMark();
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
                {@const draft = draftAt(index + 1)}
                <li>
                    <button
                        aria-label="Comment on line {index + 1}"
                        onclick={event => toggle(index + 1, event.currentTarget)}>{index + 1}</button
                    >
                    <code>{content}</code>
                    {#each comments.filter(({ at }) => at?.line === index + 1) as one, place (place)}<p class="typed">
                            {one.text}
                        </p>{/each}
                    {#if draft}
                        <form onsubmit={save}>
                            <input
                                class="form-input"
                                aria-label="Your comment on line {draft.line}"
                                placeholder="Comment, then Enter"
                                required
                                maxlength={LIMITS.note}
                                bind:value={draft.text}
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
