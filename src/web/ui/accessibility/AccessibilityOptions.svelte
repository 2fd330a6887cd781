<!-- Part of the help. Its buttons are the alternative to dragging a divider. -->
<script lang="ts">
    import Minus from "@lucide/svelte/icons/minus";
    import Plus from "@lucide/svelte/icons/plus";
    import { msg } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { getWorkbench } from "../context";

    /** Percent of the window. */
    const STEP = 4;

    const { settings, panes } = getWorkbench();
    const resizable = $derived([
        { name: msg("Lesson"), pane: panes.lessonPane },
        { name: msg("Terminal"), pane: panes.hasUpper && panes.terminalPane },
        { name: msg("Side panel"), pane: panes.sidePane },
    ]);
</script>

{#snippet size(name: string, change: (by: -1 | 1) => void)}
    <span class="size">
        {name}
        <button class="button" aria-label={t("{name}: smaller", { name })} onclick={() => change(-1)}
            ><Minus size={13} /></button
        >
        <button class="button" aria-label={t("{name}: larger", { name })} onclick={() => change(1)}
            ><Plus size={13} /></button
        >
    </span>
{/snippet}

<label>
    <input
        type="checkbox"
        aria-describedby="screen-reader-note"
        checked={settings.screenReader}
        onchange={() => settings.toggleScreenReader()}
    />{t("Screen reader mode")}
</label>
<p id="screen-reader-note">
    {t(
        "Makes the terminal and the editor readable, announces commands, keeps messages until you dismiss them, and turns off the shortcuts / and ?.",
    )}
</p>
<div class="sizes" role="group" aria-label={t("Sizes")}>
    {@render size(t("Code font"), by => settings.changeCodeSize(by))}
    {#each resizable as { name, pane } (name.id)}
        {#if pane}{@render size(translate(name), by => pane.resize(pane.getSize() + by * STEP))}{/if}
    {/each}
</div>

<style>
    label,
    .size {
        display: inline-flex;
        align-items: center;
        gap: 6px;
        min-height: 24px;
    }
    p {
        color: var(--ink-2);
    }
    .sizes {
        display: flex;
        flex-wrap: wrap;
        gap: 8px 24px;
        margin-top: 8px;
    }
    .button {
        padding: 3px 7px;
    }
</style>
