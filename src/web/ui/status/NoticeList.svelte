<script lang="ts">
    import X from "@lucide/svelte/icons/x";
    import { t } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";

    const { notices, settings } = getWorkbench();
    let list: HTMLElement;
    let height = $state(0);

    // in a narrow window the page makes room, since the prompt can be anywhere below
    $effect(() => {
        const { style } = document.documentElement;
        style.setProperty("--notices-height", `${height}px`);
        return () => void style.removeProperty("--notices-height");
    });

    $effect(() => {
        notices.isHeld = () => settings.screenReader || list.contains(document.activeElement);
        return () => void (notices.isHeld = () => false);
    });

    /** Escape dismisses the messages if they cover the focused control. */
    function uncover({ key, target }: KeyboardEvent): void {
        if (key !== "Escape" || !(target instanceof Element)) return;
        const { x, y, width, height } = target.getBoundingClientRect();
        if (notices.list.length > 0 && list.contains(document.elementFromPoint(x + width / 2, y + height / 2)))
            for (const { id } of notices.list) notices.dismiss(id);
    }
</script>

<svelte:window onkeydown={uncover} />

<div
    class="notices"
    role="log"
    aria-live="polite"
    aria-label={t("Messages")}
    bind:this={list}
    bind:offsetHeight={height}
>
    {#each notices.list as notice (notice.id)}
        <div class="notice {notice.tone}">
            <div class="words">
                <p>{notice.text}</p>
                {#if notice.advice}<p class="advice">{notice.advice}</p>{/if}
            </div>
            {#if notice.action}
                {@const { label, run } = notice.action}
                <button
                    class="button"
                    onclick={() => {
                        notices.dismiss(notice.id);
                        run();
                    }}>{label}</button
                >
            {/if}
            <button class="icon-button" aria-label={t("Dismiss")} onclick={() => notices.dismiss(notice.id)}
                ><X size={14} /></button
            >
        </div>
    {/each}
</div>

<style>
    .notices {
        position: fixed;
        z-index: 80;
        right: 12px;
        bottom: 38px;
        display: grid;
        gap: 8px;
        width: min(380px, calc(100vw - 24px));
        pointer-events: none;
    }
    .notice {
        display: flex;
        align-items: flex-start;
        gap: 8px;
        padding: 9px 8px 9px 14px;
        border: 1px solid var(--line-strong);
        border-radius: var(--radius-l);
        background: var(--paper);
        box-shadow: var(--shadow);
        pointer-events: auto;
    }
    .notice.problem {
        border-color: var(--fail);
    }
    .words {
        flex: 1;
        min-width: 0;
        padding: 3px 0;
        overflow-wrap: anywhere;
    }
    .problem .words p:first-child {
        color: var(--fail);
        font-weight: 500;
    }
    .advice {
        color: var(--ink-2);
    }
    /* clear of the prompt and the terminal's keys */
    @media (pointer: coarse) {
        .notices {
            top: 54px;
            bottom: auto;
        }
    }
    @media (max-width: 799px) {
        .notices {
            inset: 0 0 auto;
            gap: 0;
            width: auto;
            max-height: calc(var(--visible-height, 100dvh) * 0.35);
            overflow-y: auto;
            pointer-events: auto;
        }
        .notice {
            border-width: 0 0 1px;
            border-radius: 0;
            box-shadow: none;
        }
    }
</style>
