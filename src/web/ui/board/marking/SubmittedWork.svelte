<!-- The answers, files and commits of one submission. -->
<script lang="ts">
    import { untrack } from "svelte";
    import type { Board } from "../../../../classroom/api/feed";
    import type { MarkingRow } from "../../../../classroom/api/projects";
    import { fromBase64, type Bytes } from "../../../../shared/bytes/bytes";
    import { dateWords } from "../../class/words";
    import { size } from "../../common/format";
    import Tabs from "../../forms/Tabs.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { nameRemover } from "../model/anonymous";
    import { daysLateWords } from "../model/words";
    import type { MarkingView } from "./marking-view.svelte";
    import Members from "./Members.svelte";
    import SubmittedFile from "./SubmittedFile.svelte";

    let {
        board,
        marking,
        row,
        hidesNames,
    }: { board: Board; marking: MarkingView; row: MarkingRow; hidesNames: boolean } = $props();
    const { client } = getBoardView();
    const work = untrack(() => ({ student: row.students[0]!, lesson: marking.lesson.id }));
    const loading = client.call("board/submitted", work);
    const shown = $derived(hidesNames ? nameRemover(untrack(() => board)) : (text: string): string => text);
    const tabs = [
        ["files", "Files"],
        ["members", "Members and commits"],
    ] as const;
    let tab = $state<(typeof tabs)[number][0]>("files");
    let wanted = $state<string>();

    const read = async (path: string): Promise<Bytes> =>
        fromBase64((await client.call("board/submitted-file", { ...work, path })).content);

    const firstOf = (paths: readonly string[]): string | undefined =>
        [/^report\.md$/i, /report[^/]*\.(md|txt)$/i, /^readme\.md$/i, /./].flatMap(name =>
            paths.filter(path => name.test(path)),
        )[0];
</script>

<section class="form" aria-label="Submitted work">
    {#each row.answers as { ask, text }, index (index)}
        <h3>{ask}</h3>
        <p class="typed answer">{shown(text)}</p>
    {/each}
    {#if row.submission}
        {@const { commit, at, daysLate } = row.submission}
        <p class="form-note">
            <code>{commit.slice(0, 7)}</code>, pushed {dateWords(at)}{daysLate > 0
                ? `, ${daysLateWords(daysLate)}`
                : ""}.
            {#if row.hasLaterPush}<b>There are later pushes, which do not count.</b> See Members and commits.{/if}
        </p>
    {/if}
    {#await loading}<p role="status">Loading…</p>
    {:then submitted}
        {@const paths = submitted.files.map(({ path }) => path)}
        {@const path = wanted ?? firstOf(paths)}
        {#snippet files()}
            <div class="form">
                {#each submitted.notes as note, index (index)}<p class="form-note typed">{shown(note)}</p>{/each}
                {#if path !== undefined}
                    <select
                        class="form-input"
                        aria-label="File"
                        value={path}
                        onchange={event => (wanted = event.currentTarget.value)}
                    >
                        {#each submitted.files as file (file.path)}<option value={file.path}
                                >{shown(file.path)} ({size(file.size)})</option
                            >{/each}
                    </select>
                    {#key path}<SubmittedFile {path} {paths} {read} {shown} {marking} />{/key}
                {/if}
            </div>
        {/snippet}
        {#if row.submission && !hidesNames}
            <Tabs label="Parts of the submission" {tabs} bind:chosen={tab}>
                {#if tab === "files"}{@render files()}{:else}<Members {board} {marking} {row} />{/if}
            </Tabs>
        {:else}{@render files()}{/if}
    {:catch error}<p role="alert">{error.message} {error.advice}</p>{/await}
</section>

<style>
    .form {
        gap: 8px;
    }
    h3 {
        font-size: var(--text-m);
    }
    .answer {
        padding: 10px 12px;
        border-radius: var(--radius);
        background: var(--sunken);
    }
</style>
