<script lang="ts">
    import { locale, t } from "../../../shared/i18n/translate";

    /** Marks a challenge wherever its title stands. */
</script>

<span class="tag" lang={locale()}>{t("Challenge")}</span>

<style>
    .tag {
        display: inline-block;
        padding: 0 6px;
        border-radius: 4px;
        background: var(--accent-soft);
        color: var(--accent);
        font-size: var(--text-xs);
        font-weight: 600;
        line-height: 18px;
        vertical-align: 1px;
    }
</style>
