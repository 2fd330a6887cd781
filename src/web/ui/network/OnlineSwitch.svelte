<script lang="ts">
    import { AlertDialog } from "bits-ui";
    import Globe from "@lucide/svelte/icons/globe";
    import GlobeOff from "@lucide/svelte/icons/globe-off";
    import { t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";
    import Switch from "./Switch.svelte";
    import SwitchRow from "./SwitchRow.svelte";

    const view = getWorkbench().network;
    let asking = $state(false);

    function toggle() {
        if (view.online) view.setOnline(false);
        else asking = true;
    }
</script>

<SwitchRow warn={view.online}>
    {#if view.online}<Globe size={16} aria-hidden="true" />{:else}<GlobeOff size={16} aria-hidden="true" />{/if}
    <p>
        <strong id="online-name">{t("Internet")}</strong>
        {#if view.online}{view.leftThePage === 0
                ? t("Requests that the page cannot serve go to the internet.")
                : t("{count, plural, one {# request} other {# requests}} left the page.", { count: view.leftThePage })}
        {:else}{view.leftThePage === 0
                ? view.usedMirror
                    ? t("Only this server's mirror is asked.")
                    : t("Nothing leaves the page.")
                : t("Off. {count, plural, one {# request} other {# requests}} left the page before.", {
                      count: view.leftThePage,
                  })}{/if}
    </p>
    <Switch on={view.online} labelledby="online-name" onclick={toggle} />
</SwitchRow>

<AlertDialog.Root bind:open={asking}>
    <AlertDialog.Portal>
        <AlertDialog.Overlay class="dialog-backdrop" />
        <AlertDialog.Content class="dialog" preventScroll={false}>
            <div class="dialog-head">
                <AlertDialog.Title level={2} class="dialog-title"
                    >{t("Connect the machine to the internet?")}</AlertDialog.Title
                >
            </div>
            <div class="dialog-body words">
                <AlertDialog.Description
                    >{t(
                        "The page still serves what it can. For anything else that a process in the machine requests, your browser then asks the real host.",
                    )}</AlertDialog.Description
                >
                <h3>{t("What leaves the page")}</h3>
                <ul>
                    <li>{t("The requested address, such as the name of a package or image.")}</li>
                    <li>{t("Data that the process sends to a host outside the page, such as a form or an upload.")}</li>
                    <li>{t("What every website sees: your network address and which browser you use.")}</li>
                </ul>
                <h3>{t("What stays here")}</h3>
                <ul>
                    <li>{t("Passwords, tokens and cookies: they are removed from each request.")}</li>
                    <li>{t("Your files and progress, unless a process sends them.")}</li>
                    <li>{t("Requests to your own network: only public hosts are asked, over https.")}</li>
                </ul>
                <p>
                    {t(
                        "Many hosts, including Docker Hub, let only their own pages read their responses. The process then gets an error that says so. The switch is off again after you reload the page.",
                    )}
                </p>
            </div>
            <div class="dialog-foot">
                <AlertDialog.Cancel class="button">{t("Stay offline")}</AlertDialog.Cancel>
                <AlertDialog.Action
                    class="button primary"
                    onclick={() => {
                        asking = false;
                        view.setOnline(true);
                    }}>{t("Switch on")}</AlertDialog.Action
                >
            </div>
        </AlertDialog.Content>
    </AlertDialog.Portal>
</AlertDialog.Root>

<style>
    h3 {
        margin: 14px 0 4px;
        font-size: var(--text-m);
    }
    ul {
        display: grid;
        gap: 3px;
        padding-left: 1.3em;
    }
    ul + p {
        margin-top: 14px;
        color: var(--ink-2);
    }
</style>
