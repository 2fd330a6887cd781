<script lang="ts">
    import { t } from "../../../../shared/i18n/translate";

    let { data }: { data: { project: string } } = $props();
</script>

<div class="frame"><span title={t("Compose project")}>{data.project}</span></div>

<style>
    .frame {
        height: 100%;
        padding: 5px 11px;
        border: 1px dashed var(--line-graphic);
        border-radius: 12px;
        background: var(--chrome);
        color: var(--ink-3);
        font-size: var(--text-xs);
        font-weight: 600;
    }
</style>
