<script lang="ts">
    import { AlertDialog } from "bits-ui";
    import { t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";

    const view = getWorkbench().network;
</script>

<AlertDialog.Root open={view.asksForMirror}>
    <AlertDialog.Portal>
        <AlertDialog.Overlay class="dialog-backdrop" />
        <AlertDialog.Content class="dialog" preventScroll={false} onEscapeKeydown={() => view.setMirror(false)}>
            <div class="dialog-head">
                <AlertDialog.Title level={2} class="dialog-title">{t("Fetch through this computer?")}</AlertDialog.Title
                >
            </div>
            <div class="dialog-body">
                <AlertDialog.Description
                    >{t(
                        "Your command needs an image or a package from outside Drydock's catalogue. This computer can download it from the public registries, such as Docker Hub, and keep a copy. The command then continues.",
                    )}</AlertDialog.Description
                >
                <p>
                    {t(
                        "The registries see this computer's address and what you ask for. Your files stay here. You can change your answer in the Network tab.",
                    )}
                </p>
            </div>
            <div class="dialog-foot">
                <AlertDialog.Cancel class="button" onclick={() => view.setMirror(false)}
                    >{t("Use only the catalogue")}</AlertDialog.Cancel
                >
                <AlertDialog.Action class="button primary" onclick={() => view.setMirror(true)}
                    >{t("Fetch")}</AlertDialog.Action
                >
            </div>
        </AlertDialog.Content>
    </AlertDialog.Portal>
</AlertDialog.Root>

<style>
    p {
        margin-top: 12px;
        color: var(--ink-2);
    }
</style>
