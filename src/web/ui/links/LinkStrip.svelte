<!-- Says that the page is in an opened link's profile, and leads back to the visitor's own. -->
<script lang="ts">
    import { msg } from "../../../shared/i18n/message";
    import { t } from "../../../shared/i18n/translate";
    import { openedLinkId } from "../../../shared/browser/profile";
    import { openedLinks } from "../../../shared/storage/opened-links";
    import { START_ADDRESS } from "../routes/address";
    import { pageAddress } from "./addresses";
    import Rich from "../translation/Rich.svelte";

    const title = openedLinks().find(({ id }) => id === openedLinkId())?.title;
</script>

<section aria-label={t("Opened link")}>
    <p {title}>
        <Rich text={msg("<b>From a link,</b> apart from your own work and your class: <name></name>")}
            >{#snippet name()}<bdi translate="no">{title}</bdi>{/snippet}</Rich
        >
    </p>
    <a href={pageAddress(START_ADDRESS)}>{t("Back to your own work")}</a>
</section>

<style>
    section {
        display: flex;
        flex: none;
        flex-wrap: wrap;
        gap: 0 16px;
        padding: 5px 14px;
        border-bottom: 1px solid var(--line);
        background: var(--accent-soft);
        font-size: var(--text-s);
    }
    p {
        flex: 1 1 300px;
        min-width: 0;
    }
    bdi {
        display: inline-block;
        max-width: 100%;
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
        vertical-align: bottom;
    }
    a {
        color: var(--accent-strong);
    }
    @media print {
        section {
            display: none;
        }
    }
</style>
