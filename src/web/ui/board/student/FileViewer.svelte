<script lang="ts">
    import { fromBase64, type Bytes } from "../../../../shared/bytes/bytes";
    import { DrydockError } from "../../../../shared/errors";
    import type { FileEntry } from "../../../../classroom/api/work";
    import { asText } from "../../../../course/format/file-tree";
    import { size } from "../../common/format";
    import { saveBlob } from "../../common/save-file";
    import { getBoardView } from "../board-view.svelte";

    let { student, lesson, files }: { student: number; lesson: string; files: readonly FileEntry[] } = $props();
    const { client } = getBoardView();
    /** Characters shown; a browser takes seconds to wrap a megabyte. */
    const SHOWN = 100_000;
    let wanted = $state<string>();
    const file = $derived(files.find(({ path }) => path === wanted) ?? files[0]);

    async function load({ path }: FileEntry): Promise<Bytes> {
        const [found] = (await client.call("board/files", { student, lesson, paths: [path] })).files;
        if (!found)
            throw new DrydockError("class.not-found", "The student has deleted this file.", "Refresh the list.");
        return fromBase64(found.content);
    }

    const download = (path: string, bytes: Bytes) =>
        saveBlob(path.split("/").at(-1)!, new Blob([bytes], { type: "application/octet-stream" }));
</script>

{#if !file}<p class="form-note">No file is saved for this lesson.</p>
{:else}
    <select
        class="form-input"
        aria-label="File"
        value={file.path}
        onchange={event => (wanted = event.currentTarget.value)}
    >
        {#each files as { path, size: bytes } (path)}<option value={path}>{path} ({size(bytes)})</option>{/each}
    </select>
    {#await load(file)}<p role="status">Loading…</p>
    {:then bytes}
        {@const text = asText(bytes)}
        {#if text === undefined}<p class="form-note">This is not a text file.</p>
        {:else}<pre class="typed">{text.slice(0, SHOWN)}</pre>{/if}
        {#if text && text.length > SHOWN}<p class="form-note">Download the file to see the rest.</p>{/if}
        <div><button class="button" onclick={() => download(file.path, bytes)}>Download</button></div>
    {:catch error}<p role="alert">{error.message} {error.advice}</p>{/await}
{/if}

<style>
    pre {
        padding: 10px 12px;
        border-radius: var(--radius);
        background: var(--sunken);
    }
</style>
