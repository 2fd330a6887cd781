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
                <AlertDialog.Title level={2} class="dialog-title"
                    >{t("Give the machine internet access?")}</AlertDialog.Title
                >
            </div>
            <div class="dialog-body">
                <AlertDialog.Description
                    >{t(
                        "A command needs something from outside Drydock's catalogue. The computer that serves this page can connect to the internet for it. The command then continues.",
                    )}</AlertDialog.Description
                >
                <p>
                    {t(
                        "In the playground and in projects, any program in the machine can then reach public hosts and send them your workspace's files, but it cannot reach your local network. The Network tab lists the connections, and has a switch.",
                    )}
                </p>
                {#if view.asksForOthers}
                    <p>
                        <strong
                            >{t(
                                "This machine runs code from a link or an imported course. Allow it only if you trust the author.",
                            )}</strong
                        >
                    </p>
                {/if}
            </div>
            <div class="dialog-foot">
                <AlertDialog.Cancel class="button" onclick={() => view.setMirror(false)}
                    >{t("Use only the catalogue")}</AlertDialog.Cancel
                >
                <AlertDialog.Action class="button primary" onclick={() => view.setMirror(true)}
                    >{t("Allow")}</AlertDialog.Action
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
