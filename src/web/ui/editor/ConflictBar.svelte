<script lang="ts">
    import { msg } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import type { Editor } from "./editor.svelte";
    import Rich from "../translation/Rich.svelte";

    let { editor }: { editor: Editor } = $props();
</script>

{#if editor.active?.conflict}
    {@const file = editor.active}
    <div class="conflict" role="alert">
        {#if file.conflict?.kind === "changed"}
            <span
                ><Rich
                    text={msg("<strong>{name}</strong> was changed outside the editor, and you have unsaved changes.", {
                        name: file.name,
                    })}
                /></span
            >
            <button class="button" onclick={() => editor.resolve(file, "theirs")}>{t("Use the other version")}</button>
            <button class="button" onclick={() => editor.resolve(file, "mine")}>{t("Keep my version")}</button>
        {:else}
            <span
                ><Rich
                    text={msg("<strong>{name}</strong> was deleted outside the editor.", { name: file.name })}
                /></span
            >
            <button class="button" onclick={() => editor.resolve(file, "theirs")}>{t("Close it")}</button>
            <button class="button" onclick={() => editor.resolve(file, "mine")}>{t("Save it again")}</button>
        {/if}
    </div>
{/if}

<style>
    .conflict {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 8px;
        padding: 7px 12px;
        border-bottom: 1px solid var(--line);
        background: var(--warn-soft);
        font-size: var(--text-s);
    }
    .conflict span {
        flex: 1 1 180px;
    }
</style>
