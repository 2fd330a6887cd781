<script lang="ts">
    import { Dialog } from "bits-ui";
    import { filesToShare, packFiles } from "../../../course/links/inline-files";
    import type { LinkFiles } from "../../../course/links/link-files";
    import { DrydockError } from "../../../shared/errors";
    import DialogFrame from "../common/DialogFrame.svelte";
    import { getWorkbench } from "../context";
    import FileList from "./FileList.svelte";
    import { badgeMarkdown, clusterOf, isOnlyHere, linkAddress } from "./share";
    import { playgroundTitle, problemText, someNames } from "./words";

    const workbench = getWorkbench();
    const cluster = clusterOf(workbench.lesson.lesson);
    let from = $state<"workspace" | "address">("workspace");
    let url = $state("");
    let command = $state("");
    let workspace = $state.raw<(LinkFiles & { packed: string }) | { thrown: unknown }>();
    let copied = $state<string>();

    /** undefined: there is nothing to make it of yet. */
    const made = $derived.by((): { address: string } | { thrown: unknown } | undefined => {
        const rest = { cluster, command: command.trim() };
        try {
            if (from === "address")
                return url.trim() ? { address: linkAddress({ content: { url: url.trim() }, ...rest }) } : undefined;
            if (!workspace || "thrown" in workspace) return workspace;
            return { address: linkAddress({ content: { files: workspace.packed }, ...rest }) };
        } catch (thrown) {
            return { thrown };
        }
    });
    const address = $derived(made && "address" in made ? made.address : undefined);
    const thrown = $derived(made && "thrown" in made ? made.thrown : undefined);
    const needsZip = $derived(thrown instanceof DrydockError && thrown.code === "link.too-large");

    async function readWorkspace(): Promise<void> {
        try {
            const files = await filesToShare(await workbench.listFiles());
            workspace = { ...files, packed: await packFiles(files) };
        } catch (thrown) {
            workspace = { thrown };
        }
    }
    void readWorkspace();

    async function copy(text: string): Promise<void> {
        if (await workbench.proseActions.copy(text)) copied = text;
    }

    function download(): void {
        workbench.shareShown = false;
        void workbench.transfer.download();
    }
</script>

<Dialog.Root bind:open={workbench.shareShown}>
    <DialogFrame title="Share a link" width={600}>
        <div class="dialog-body">
            <fieldset>
                <legend class="visually-hidden">What the link opens</legend>
                <label><input type="radio" bind:group={from} value="workspace" />This workspace</label>
                <label><input type="radio" bind:group={from} value="address" />A repository, zip or course</label>
            </fieldset>
            <Dialog.Description>
                {#if from === "workspace"}
                    The link holds these files as they are now, and opens them in a playground. Anybody who has it can
                    read them, so look for passwords first. Containers, images and progress are not included.
                {:else}
                    The link downloads from this address when a visitor opens it. The source must be public. GitHub
                    limits the requests from one network, so for a class use a zip on this site or on GitHub Pages.
                {/if}
                {#if cluster}Files open in the {playgroundTitle(cluster)}.{/if}
            </Dialog.Description>
            {#if from === "address"}
                <label class="text-field"
                    >Address of a folder on GitHub, a zip or a .drydock file<input
                        bind:value={url}
                        inputmode="url"
                        autocapitalize="off"
                        spellcheck="false"
                        placeholder="https://github.com/OWNER/REPOSITORY/tree/main/FOLDER"
                    /></label
                >
            {:else if !workspace}
                <p role="status">Reading the files…</p>
            {:else if "files" in workspace}
                <FileList files={workspace.files} />
                {#if workspace.files.length === 0}<p>The workspace has no files.</p>{/if}
                {#if workspace.leftOut.length > 0}<p>Left out: {someNames(workspace.leftOut)}.</p>{/if}
            {/if}
            <label class="text-field"
                >Command to run (optional)<input
                    bind:value={command}
                    autocapitalize="off"
                    spellcheck="false"
                    placeholder="docker compose up"
                /></label
            >
            {#if thrown !== undefined}<p class="problem" role="alert">{problemText(thrown)}</p>{/if}
            {#if address !== undefined}
                <label class="text-field"
                    >Link ({address.length.toLocaleString("en")} characters)<input
                        readonly
                        value={address}
                        onfocus={event => event.currentTarget.select()}
                    /></label
                >
                {#if isOnlyHere()}<p>
                        This site is at {location.hostname}, so the link works only on this computer.
                    </p>{/if}
            {/if}
        </div>
        <div class="dialog-foot">
            {#if needsZip}
                <button class="button primary" onclick={download}>Download as zip</button>
            {:else}
                {@const badge = address && badgeMarkdown(address)}
                <button
                    class="button"
                    title={'Markdown for an "Open in Drydock" button'}
                    disabled={!badge}
                    onclick={() => copy(badge!)}>{badge && copied === badge ? "Copied the badge" : "Copy badge"}</button
                >
                <button class="button primary" disabled={!address} onclick={() => copy(address!)}
                    >{address && copied === address ? "Copied the link" : "Copy link"}</button
                >
            {/if}
        </div>
    </DialogFrame>
</Dialog.Root>

<style>
    .dialog-body {
        display: grid;
        grid-template-columns: minmax(0, 1fr);
        grid-auto-rows: max-content;
        gap: 12px;
    }
    fieldset {
        display: flex;
        flex-wrap: wrap;
        gap: 4px 20px;
        margin: 0;
        padding: 0;
        border: 0;
    }
    fieldset label {
        display: flex;
        align-items: center;
        gap: 7px;
        cursor: pointer;
    }
    .text-field input {
        height: 32px;
        font-family: var(--mono);
    }
    p {
        color: var(--ink-2);
        overflow-wrap: anywhere;
    }
    .problem {
        padding: 10px 14px;
        border-radius: var(--radius);
        background: var(--fail-soft);
        color: var(--ink);
    }
</style>
