<!-- The terminal that an instructor shows to the class, beside the student's own. -->
<script lang="ts">
    import EyeOff from "@lucide/svelte/icons/eye-off";
    import Maximize from "@lucide/svelte/icons/maximize-2";
    import { t } from "../../../../shared/i18n/translate";
    import type { Presentation } from "../../../../classroom/api/live/student-link";
    import Later from "../../common/Later.svelte";
    import { getWorkbench } from "../../context";
    import Modal from "../../forms/Modal.svelte";
    import { getClassView } from "../class-view.svelte";

    const view = getClassView();
    const { settings } = getWorkbench();
    const load = () => import("./RemoteTerminalView.svelte");
    let isLarge = $state(false);
</script>

{#snippet screen({ name, terminal }: Presentation)}
    <Later {load} props={{ terminal, settings, label: t("Terminal of {name}, read-only", { name }) }} />
{/snippet}

{#if view.presentation && !view.hidesPresentation}
    {@const { name } = view.presentation}
    {@const title = t("{name}'s terminal", { name })}
    <section aria-label={title}>
        <div class="side-bar">
            <p><bdi>{title}</bdi></p>
            <button
                class="icon-button"
                aria-label={t("Enlarge {name}'s terminal", { name })}
                title={t("Enlarge")}
                onclick={() => (isLarge = true)}><Maximize size={15} /></button
            >
            <button
                class="icon-button"
                aria-label={t("Hide {name}'s terminal", { name })}
                title={t("Hide")}
                onclick={() => (view.hidesPresentation = true)}><EyeOff size={15} /></button
            >
        </div>
        <div class="screen">
            {#if !isLarge}{@render screen(view.presentation)}{/if}
        </div>
    </section>
    {#if isLarge}
        <Modal {title} wide onclose={() => (isLarge = false)}>
            <div class="large">{@render screen(view.presentation)}</div>
        </Modal>
    {/if}
{/if}

<style>
    /* The pane splits only while this is in it: into columns if each gets 320 px, or else into rows. */
    :global(#pane-terminal):has(> section) {
        display: grid;
        grid-auto-rows: minmax(0, 1fr);
        grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr));
        gap: 1px;
        background: var(--line-strong);
    }
    section {
        display: flex;
        flex-direction: column;
        min-width: 0;
        background: var(--paper);
    }
    .side-bar {
        background: var(--accent-soft);
    }
    p {
        flex: 1;
        overflow: hidden;
        font-size: var(--text-s);
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    .screen {
        flex: 1;
        min-height: 0;
    }
    .large {
        height: 70dvh;
    }
</style>
