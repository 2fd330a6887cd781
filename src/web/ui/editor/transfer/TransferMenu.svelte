<script lang="ts">
    import { DropdownMenu } from "bits-ui";
    import Download from "@lucide/svelte/icons/download";
    import FileArchive from "@lucide/svelte/icons/file-archive";
    import FolderArchive from "@lucide/svelte/icons/folder-archive";
    import FolderUp from "@lucide/svelte/icons/folder-up";
    import Share from "@lucide/svelte/icons/share-2";
    import { msg } from "../../../../shared/i18n/message";
    import { t, translate } from "../../../../shared/i18n/translate";
    import { COUNT_LIMIT, TOTAL_LIMIT } from "../../../../course/workspace/workspace";
    import { getWorkbench } from "../../context";

    const workbench = getWorkbench();
    const { transfer } = workbench;
    let folderField: HTMLInputElement;
    let zipField: HTMLInputElement;

    export const chooseFolder = (): void => folderField.click();
    export const chooseZip = (): void => zipField.click();

    const entries = [
        {
            icon: FolderUp,
            title: msg("Add a folder"),
            detail: msg("Or drop it on the page. Up to {files, number} files and {megabytes} MB.", {
                files: COUNT_LIMIT,
                megabytes: TOTAL_LIMIT >> 20,
            }),
            act: chooseFolder,
        },
        {
            icon: FileArchive,
            title: msg("Add a zip"),
            detail: msg("It is extracted, and keeps its executable bits."),
            act: chooseZip,
        },
        {
            icon: Download,
            title: msg("Download as zip"),
            detail: msg("The workspace, to run with Docker on your computer."),
            act: () => void transfer.download(),
        },
    ];
    const share = {
        icon: Share,
        title: msg("Share a link"),
        detail: msg("It opens a copy of a small workspace."),
        act: () => void (workbench.shareShown = true),
    };

    function chosen(field: HTMLInputElement): void {
        void transfer.add([...(field.files ?? [])]);
        field.value = "";
    }
</script>

<input
    bind:this={folderField}
    type="file"
    webkitdirectory
    hidden
    aria-label={t("Folder from your computer")}
    onchange={() => chosen(folderField)}
/>
<input
    bind:this={zipField}
    type="file"
    accept=".zip"
    hidden
    aria-label={t("Zip from your computer")}
    onchange={() => chosen(zipField)}
/>
<DropdownMenu.Root>
    <DropdownMenu.Trigger
        class="icon-button"
        aria-label={t("Add or download a project")}
        title={t("Add or download a project")}><FolderArchive size={16} /></DropdownMenu.Trigger
    >
    <DropdownMenu.Portal>
        <DropdownMenu.Content class="menu" preventScroll={false} align="start" sideOffset={6} collisionPadding={12}>
            {#each workbench.canShare ? [...entries, share] : entries as { icon: Icon, title, detail, act } (title.id)}
                <DropdownMenu.Item class="menu-item" onSelect={act}
                    ><Icon size={15} /><span>{translate(title)}<small>{translate(detail)}</small></span
                    ></DropdownMenu.Item
                >
            {/each}
        </DropdownMenu.Content>
    </DropdownMenu.Portal>
</DropdownMenu.Root>
