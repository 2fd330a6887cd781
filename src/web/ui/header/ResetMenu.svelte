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
    import { msg, sentences } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import TrashDialog from "../editor/TrashDialog.svelte";

    const workbench = getWorkbench();
    const trash = $derived(workbench.editor.trash);
    let trashShown = $state(false);

    const restart = {
        icon: Power,
        title: msg("Restart the machine"),
        detail: msg("Get a fresh machine. Containers are lost, files are kept."),
        act: () => workbench.confirmRestart(),
    };
    const inLesson = {
        entries: [
            {
                icon: ListRestart,
                title: msg("Reset progress"),
                detail: msg("Start every step of this lesson again. Files and the record of help stay."),
                act: resetProgress,
            },
            {
                icon: FileX,
                title: msg("Reset files"),
                detail: msg("Restore the lesson's starter files. Yours go to the trash."),
                act: resetFiles,
            },
            restart,
        ],
        files: {
            title: msg("Reset files?"),
            action: msg("Reset files"),
            text: msg("The workspace gets the lesson's starter files, and those that its setup wrote."),
        },
        all: msg("Start the lesson over"),
        allQuestion: msg("Start the lesson over?"),
        allDetail: msg("Reset progress, files and machine."),
        consequence: msg(
            "This clears your progress in this lesson, moves your files to the trash, and starts a fresh machine. Hints, solutions and wrong guesses stay on your record. Other lessons are not affected.",
        ),
    };
    const inPlayground = {
        entries: [
            {
                icon: FileX,
                title: msg("Remove all files"),
                detail: msg("Empty the workspace. Your files go to the trash."),
                act: resetFiles,
            },
            restart,
        ],
        files: {
            title: msg("Remove all files?"),
            action: msg("Remove all files"),
            text: msg("This empties the workspace."),
        },
        all: msg("Start over"),
        allQuestion: msg("Start over?"),
        allDetail: msg("Remove all files and get a fresh machine."),
        consequence: msg(
            "This moves the playground's files to the trash and starts a fresh machine. Lessons are not affected.",
        ),
    };
    const words = $derived(workbench.playground ? inPlayground : inLesson);

    async function resetProgress(): Promise<void> {
        const { lesson } = workbench;
        const sure = await workbench.question.ask({
            title: t("Reset progress?"),
            text: t(
                "This clears your passed steps and answers in this lesson. Your files stay, and so does the record of hints, solutions and wrong guesses.",
            ),
            yes: t("Reset progress"),
            no: t("Cancel"),
            danger: true,
        });
        if (sure) await lesson.reset();
    }

    async function resetFiles(): Promise<void> {
        const { title, action, text } = words.files;
        const sure = await workbench.question.ask({
            title: translate(title),
            text: translate(
                sentences(text, msg("Your files go to the trash, which you can open from the Reset menu.")),
            ),
            yes: translate(action),
            no: t("Cancel"),
            danger: true,
        });
        if (sure) await workbench.resetFiles();
    }

    async function startOver(): Promise<void> {
        const sure = await workbench.question.ask({
            title: translate(words.allQuestion),
            text: translate(words.consequence),
            yes: t("Start over"),
            no: t("Cancel"),
            danger: true,
        });
        if (sure) await workbench.startOver();
    }
</script>

<DropdownMenu.Root>
    <DropdownMenu.Trigger class="icon-button" aria-label={t("Reset")} title={t("Reset")}
        ><History size={17} /></DropdownMenu.Trigger
    >
    <DropdownMenu.Portal>
        <DropdownMenu.Content class="menu" preventScroll={false} align="end" sideOffset={6} collisionPadding={12}>
            {#if workbench.kept}
                <DropdownMenu.Item class="menu-item" onSelect={() => void workbench.kept?.open()}>
                    <Archive size={15} /><span
                        >{t("Restore a checkpoint")}<small
                            >{t(
                                "The start of an earlier step, with its containers and files, or one that you named.",
                            )}</small
                        ></span
                    >
                </DropdownMenu.Item>
            {/if}
            <DropdownMenu.Item class="menu-item" onSelect={() => (trashShown = true)}>
                <Undo size={15} /><span
                    >{t("Open the trash")}<small>{t("Restore files that you deleted, reset or replaced.")}</small></span
                >
            </DropdownMenu.Item>
            <div class="menu-line" role="separator"></div>
            {#each words.entries as { icon: Icon, title, detail, act } (title.id)}
                <DropdownMenu.Item class="menu-item" onSelect={act}
                    ><Icon size={15} /><span>{translate(title)}<small>{translate(detail)}</small></span
                    ></DropdownMenu.Item
                >
            {/each}
            {#if workbench.canChooseMemory}
                <DropdownMenu.Item class="menu-item" onSelect={() => (workbench.memoryShown = true)}>
                    <MemoryStick size={15} /><span
                        >{t("Change the memory")}<small>{t("Get a fresh machine with up to 2 GB.")}</small></span
                    >
                </DropdownMenu.Item>
            {/if}
            <div class="menu-line" role="separator"></div>
            <DropdownMenu.Item class="menu-item" onSelect={startOver}>
                <Trash size={15} /><span>{translate(words.all)}<small>{translate(words.allDetail)}</small></span>
            </DropdownMenu.Item>
        </DropdownMenu.Content>
    </DropdownMenu.Portal>
</DropdownMenu.Root>
{#if trash && trashShown}<TrashDialog {trash} onClose={() => (trashShown = false)} />{/if}
