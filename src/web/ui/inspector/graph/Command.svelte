<script lang="ts">
    import { t } from "../../../../shared/i18n/translate";
    import CopyButton from "../../common/CopyButton.svelte";
    import { getWorkbench } from "../../context";
    import { pressRun } from "../../lesson/press-run";

    /** A command that shows in the terminal what is shown here. */
    let { line }: { line: string } = $props();
    const workbench = getWorkbench();
</script>

<div class="command">
    <code>{line}</code>
    <CopyButton text={line} label={t("Copy {command}", { command: line })} />
    <button
        class="button quiet run"
        aria-label={t("Run {command}", { command: line })}
        onclick={() => pressRun(workbench, line)}>{t("Run", undefined, "button")}</button
    >
</div>

<style>
    .command {
        display: flex;
        align-items: center;
        gap: 2px;
        padding: 3px 4px 3px 9px;
        border-radius: var(--radius);
        background: var(--sunken);
    }
    code {
        flex: 1;
        min-width: 0;
        overflow: hidden;
        color: var(--ink-2);
        font-size: 11.5px;
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    .button {
        min-height: 22px;
        padding: 0 7px;
        font-size: var(--text-xs);
    }
    .run {
        color: var(--accent);
        font-weight: 600;
    }
</style>
