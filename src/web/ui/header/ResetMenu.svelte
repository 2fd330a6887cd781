<script lang="ts">
    import { DropdownMenu } from "bits-ui";
    import FileX from "@lucide/svelte/icons/file-x";
    import Archive from "@lucide/svelte/icons/archive";
    import Undo from "@lucide/svelte/icons/undo-2";
    import History from "@lucide/svelte/icons/history";
    import ListRestart from "@lucide/svelte/icons/list-restart";
    import MemoryStick from "@lucide/svelte/icons/memory-stick";
    import Power from "@lucide/svelte/icons/power";
    import Trash from "@lucide/svelte/icons/trash-2";
    import { getWorkbench } from "../context";
    import TrashDialog from "../editor/TrashDialog.svelte";

    const workbench = getWorkbench();
    const trash = $derived(workbench.editor.trash);
    let trashShown = $state(false);

    const restart = {
        icon: Power,
        title: "Restart the machine",
        detail: "Get a fresh machine. Containers are lost, files are kept.",
        act: () => workbench.confirmRestart(),
    };
    const inLesson = {
        entries: [
            {
                icon: ListRestart,
                title: "Reset progress",
                detail: "Start every step of this lesson again. Files and the record of help stay.",
                act: resetProgress,
            },
            {
                icon: FileX,
                title: "Reset files",
                detail: "Restore the lesson's starter files. Yours go to the trash.",
                act: resetFiles,
            },
            restart,
        ],
        files: {
            action: "Reset files",
            text: "The workspace gets the lesson's starter files, and those that its setup wrote.",
        },
        all: "Start the lesson over",
        allDetail: "Reset progress, files and machine.",
        consequence:
            "This clears your progress in this lesson, moves your files to the trash, and starts a fresh machine. Hints, solutions and wrong guesses stay on your record. Other lessons are not affected.",
    };
    const inPlayground = {
        entries: [
            {
                icon: FileX,
                title: "Remove all files",
                detail: "Empty the workspace. Your files go to the trash.",
                act: resetFiles,
            },
            restart,
        ],
        files: { action: "Remove all files", text: "This empties the workspace." },
        all: "Start over",
        allDetail: "Remove all files and get a fresh machine.",
        consequence:
            "This moves the playground's files to the trash and starts a fresh machine. Lessons are not affected.",
    };
    const words = $derived(workbench.playground ? inPlayground : inLesson);

    async function resetProgress(): Promise<void> {
        const { lesson } = workbench;
        const sure = await workbench.question.ask({
            title: "Reset progress?",
            text: "This clears your passed steps and answers in this lesson. Your files stay, and so does the record of hints, solutions and wrong guesses.",
            yes: "Reset progress",
            no: "Cancel",
            danger: true,
        });
        if (sure) await lesson.reset();
    }

    async function resetFiles(): Promise<void> {
        const { action, text } = words.files;
        const sure = await workbench.question.ask({
            title: `${action}?`,
            text: `${text} Your files go to the trash, which you can open from the Reset menu.`,
            yes: action,
            no: "Cancel",
            danger: true,
        });
        if (sure) await workbench.resetFiles();
    }

    async function startOver(): Promise<void> {
        const sure = await workbench.question.ask({
            title: `${words.all}?`,
            text: words.consequence,
            yes: "Start over",
            no: "Cancel",
            danger: true,
        });
        if (sure) await workbench.startOver();
    }
</script>

<DropdownMenu.Root>
    <DropdownMenu.Trigger class="icon-button" aria-label="Reset" title="Reset"
        ><History size={17} /></DropdownMenu.Trigger
    >
    <DropdownMenu.Portal>
        <DropdownMenu.Content class="menu" preventScroll={false} align="end" sideOffset={6} collisionPadding={12}>
            {#if workbench.kept}
                <DropdownMenu.Item class="menu-item" onSelect={() => void workbench.kept?.open()}>
                    <Archive size={15} /><span
                        >Restore a checkpoint<small
                            >The start of an earlier step, with its containers and files, or one that you named.</small
                        ></span
                    >
                </DropdownMenu.Item>
            {/if}
            <DropdownMenu.Item class="menu-item" onSelect={() => (trashShown = true)}>
                <Undo size={15} /><span
                    >Open the trash<small>Restore files that you deleted, reset or replaced.</small></span
                >
            </DropdownMenu.Item>
            <div class="menu-line" role="separator"></div>
            {#each words.entries as { icon: Icon, title, detail, act } (title)}
                <DropdownMenu.Item class="menu-item" onSelect={act}
                    ><Icon size={15} /><span>{title}<small>{detail}</small></span></DropdownMenu.Item
                >
            {/each}
            {#if workbench.canChooseMemory}
                <DropdownMenu.Item class="menu-item" onSelect={() => (workbench.memoryShown = true)}>
                    <MemoryStick size={15} /><span
                        >Change the memory<small>Get a fresh machine with up to 2 GB.</small></span
                    >
                </DropdownMenu.Item>
            {/if}
            <div class="menu-line" role="separator"></div>
            <DropdownMenu.Item class="menu-item" onSelect={startOver}>
                <Trash size={15} /><span>{words.all}<small>{words.allDetail}</small></span>
            </DropdownMenu.Item>
        </DropdownMenu.Content>
    </DropdownMenu.Portal>
</DropdownMenu.Root>
{#if trash && trashShown}<TrashDialog {trash} onClose={() => (trashShown = false)} />{/if}
