<!-- A button that asks again, in place. -->
<script lang="ts">
    import { t } from "../../../shared/i18n/translate";

    interface Props {
        label: string;
        /** What it acts on, for screen readers, where several have the same label. */
        subject?: string;
        warning: string;
        confirm: string;
        onconfirm: () => unknown;
    }
    let { label, subject, warning, confirm, onconfirm }: Props = $props();
    let isAsking = $state(false);
    let button: HTMLElement;

    function answer(yes: boolean): void {
        isAsking = false;
        button.focus();
        if (yes) onconfirm();
    }
</script>

<div>
    <button
        class="button"
        aria-label={subject && `${label}: ${subject}`}
        aria-expanded={isAsking}
        bind:this={button}
        onclick={() => (isAsking = !isAsking)}>{label}</button
    >
    {#if isAsking}
        <div class="form-row asking">
            <p role="alert">{warning}</p>
            <button class="button danger" onclick={() => answer(true)}>{confirm}</button>
            <button class="button" onclick={() => answer(false)}>{t("Cancel")}</button>
        </div>
    {/if}
</div>

<style>
    .asking {
        margin-top: 8px;
        padding: 10px 12px;
        border-radius: var(--radius);
        background: var(--warn-soft);
    }
    p {
        flex-basis: 100%;
    }
</style>
