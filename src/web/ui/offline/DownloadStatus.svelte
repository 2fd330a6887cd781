<script lang="ts">
    import { untrack } from "svelte";
    import { textWithAdviceOf } from "../../../shared/errors";
    import { t, translate } from "../../../shared/i18n/translate";
    import { size } from "../common/format";
    import { Watched } from "../common/watched.svelte";
    import type { DownloadActions } from "./offline-tools";

    /** The foot of the dialog: what the downloads are doing, and what applies to all of them. */
    let { downloads }: { downloads: DownloadActions } = $props();
    const watched = untrack(() => new Watched(downloads));
    const { activity, wanted, ready, bytes } = $derived(watched.state);
    const stopped = $derived(activity.kind === "paused" || activity.kind === "failed");
    let confirming = $state(false);

    const words = $derived.by(() => {
        switch (activity.kind) {
            case "idle":
                if (bytes === 0) return t("Nothing is downloaded.");
                return t("{count, plural, one {# lesson} other {# lessons}} available offline, {size} in all.", {
                    count: ready.length,
                    size: size(bytes),
                });
            case "preparing":
                return t("Preparing…");
            case "other-tab":
                return t("Another tab is downloading.");
            case "downloading":
                return activity.update
                    ? t("Downloading an update. The previous version still works.")
                    : t("Downloading…");
            case "paused":
                return t("Downloads and updates are paused.");
            case "waiting":
                return t("The server is not responding. The download will resume when it is back.");
            case "failed":
                return translate(textWithAdviceOf(activity.error));
        }
    });
</script>

<div class="dialog-foot">
    <div class="state">
        <p role="status" class:failed={activity.kind === "failed"}>{words}</p>
        {#if activity.kind === "downloading"}
            <p class="progress">
                <progress
                    aria-label={t("Download", undefined, "progress bar")}
                    value={activity.done}
                    max={Math.max(1, activity.total)}
                ></progress>
                {t(
                    "{done} of {total}",
                    { done: size(activity.done), total: size(activity.total) },
                    "sizes of a download",
                )}
            </p>
        {/if}
    </div>
    {#if stopped || (activity.kind !== "idle" && wanted.length > 0)}
        <button class="button" onclick={() => downloads.setPaused(!stopped)}
            >{stopped ? t("Resume", undefined, "button") : t("Pause", undefined, "button")}</button
        >
    {/if}
    {#if wanted.length > 0 || bytes > 0}
        <button
            class="button danger"
            onblur={() => (confirming = false)}
            onclick={() => {
                if (confirming) void downloads.removeAll();
                confirming = !confirming;
            }}>{confirming ? t("Really remove all?") : t("Remove all")}</button
        >
    {/if}
</div>

<style>
    .dialog-foot {
        align-items: center;
    }
    .state {
        flex: 1 1 260px;
        min-width: 0;
        color: var(--ink-2);
        font-size: var(--text-s);
        overflow-wrap: anywhere;
    }
    .failed {
        color: var(--fail);
    }
    .progress {
        display: flex;
        align-items: center;
        gap: 10px;
        font-variant-numeric: tabular-nums;
        white-space: nowrap;
    }
    progress {
        flex: 1;
        min-width: 0;
        accent-color: var(--accent);
    }
</style>
