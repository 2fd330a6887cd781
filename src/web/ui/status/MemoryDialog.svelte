<script lang="ts">
    import { Dialog } from "bits-ui";
    import { t } from "../../../shared/i18n/translate";
    import { MOST_MEMORY } from "../../../machine/errors";
    import { getWorkbench } from "../context";

    const workbench = getWorkbench();
    const SIZES = [
        { megabytes: 512, label: "512 MB" },
        { megabytes: 1024, label: "1 GB" },
        { megabytes: MOST_MEMORY, label: "2 GB" },
    ];
    const sizes = SIZES.filter(({ megabytes }) => megabytes >= workbench.lesson.lesson.requires.memory);
    /** In MB. The kernel keeps a part for itself, so this is a little less than one of the sizes. */
    const present = (workbench.machine.usage?.memoryTotal ?? 0) / 2 ** 20;
    const now = sizes.findIndex(({ megabytes }) => megabytes >= present);
    let chosen = $state((sizes[now + 1] ?? sizes.at(-1)!).megabytes);

    function restart(): void {
        workbench.memoryShown = false;
        void workbench.restartMachine(chosen);
    }
</script>

<Dialog.Root bind:open={workbench.memoryShown}>
    <Dialog.Portal>
        <Dialog.Overlay class="dialog-backdrop" />
        <Dialog.Content class="dialog" preventScroll={false}>
            <div class="dialog-head">
                <Dialog.Title level={2} class="dialog-title">{t("The machine's memory")}</Dialog.Title>
            </div>
            <div class="dialog-body">
                <Dialog.Description
                    >{t("Another size takes a fresh machine, which has none of your containers, images and volumes.")}
                    {workbench.keptOnRestart}
                    {t(
                        "A machine with more than 512 MB takes longer to start, and the tab needs up to twice its memory.",
                    )}</Dialog.Description
                >
                <fieldset>
                    <legend class="visually-hidden">{t("Memory")}</legend>
                    {#each sizes as { megabytes, label }, index (megabytes)}
                        <label
                            ><input type="radio" name="memory" value={megabytes} bind:group={chosen} />{index === now
                                ? t("{size} (now)", { size: label })
                                : label}</label
                        >
                    {/each}
                </fieldset>
            </div>
            <div class="dialog-foot">
                <Dialog.Close class="button">{t("Cancel")}</Dialog.Close>
                <button class="button danger" onclick={restart}>{t("Restart")}</button>
            </div>
        </Dialog.Content>
    </Dialog.Portal>
</Dialog.Root>

<style>
    fieldset {
        display: flex;
        flex-wrap: wrap;
        gap: 0 20px;
        margin: 10px 0 0;
        padding: 0;
        border: 0;
    }
    label {
        display: flex;
        align-items: center;
        gap: 6px;
        min-height: 36px;
    }
</style>
