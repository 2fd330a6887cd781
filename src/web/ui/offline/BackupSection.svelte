<script lang="ts">
    import Download from "@lucide/svelte/icons/download";
    import FolderOpen from "@lucide/svelte/icons/folder-open";
    import { untrack } from "svelte";
    import { asDrydockError, DrydockError, textWithAdviceOf } from "../../../shared/errors";
    import { msg, sentences } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import type { CourseOnShow } from "../course-pages/course-list";
    import { lessonsOf } from "../course-pages/way";
    import type { OfflineTools, RestoreOutcome } from "./offline-tools";
    import { restoreNotes, restoreSummary } from "./restore-words";

    interface Props {
        tools: Pick<OfflineTools, "backUp" | "restore">;
        /** When the browser deletes the student's work. */
        risk: string | undefined;
        isInClass: boolean;
        restored: RestoreOutcome | undefined;
        courses: readonly CourseOnShow[];
    }
    let { tools, risk, isInClass, restored, courses }: Props = $props();
    let outcome = $state.raw(untrack(() => restored));
    let busy = false;
    let chooser: HTMLInputElement;
    const titleOf = (id: string): string => courses.flatMap(lessonsOf).find(one => one.id === id)?.title ?? id;

    async function run(work: () => Promise<void>): Promise<void> {
        if (busy) return;
        busy = true;
        outcome = undefined;
        try {
            await work();
        } catch (thrown) {
            outcome = asDrydockError(
                thrown,
                "backup.failed",
                msg("The backup failed."),
                msg("Reload the page, then try again."),
            );
        } finally {
            busy = false;
        }
    }
</script>

<p>
    {translate(
        sentences(
            isInClass
                ? msg("Your work is saved in this browser and on the class server.")
                : msg("Your work is saved only in this browser."),
            msg(
                "A backup is one small file with your progress, files and practice history in all courses and your drafts in the studio, without containers and checkpoints. Restoring it adds to what is here and deletes nothing.",
            ),
        ),
    )}
</p>
{#if risk}<p class="risk">{translate(sentences(risk, msg("Save a backup from time to time.")))}</p>{/if}
<div class="actions">
    <button class="button" onclick={() => run(() => tools.backUp())}
        ><Download size={15} aria-hidden="true" />{t("Save a backup")}</button
    >
    <button class="button" onclick={() => chooser.click()}
        ><FolderOpen size={15} aria-hidden="true" />{t("Restore a backup")}</button
    >
    <!-- without `accept`: iOS greys out files of a type that it does not know -->
    <input
        bind:this={chooser}
        type="file"
        hidden
        aria-label={t("Backup file")}
        onchange={async () => {
            const [file] = chooser.files ?? [];
            if (file) await run(() => tools.restore(file));
            if (chooser) chooser.value = "";
        }}
    />
</div>
{#if outcome instanceof DrydockError}
    <p class="failed" role="alert">{translate(textWithAdviceOf(outcome))}</p>
{:else if outcome}
    {@const notes = restoreNotes(outcome, titleOf)}
    <div class="report" role="status">
        <strong>{restoreSummary(outcome)}</strong>
        {#if notes.length > 0}
            <ul>
                {#each notes as note, index (index)}<li>{note}</li>{/each}
            </ul>
        {/if}
    </div>
{/if}

<style>
    p {
        color: var(--ink-2);
    }
    .actions {
        display: flex;
        flex-wrap: wrap;
        gap: 8px;
    }
    .risk,
    .failed,
    .report {
        padding: 8px 12px;
        border-radius: var(--radius);
        background: var(--accent-soft);
        color: var(--ink);
        overflow-wrap: anywhere;
    }
    .risk {
        background: var(--warn-soft);
    }
    .failed {
        background: var(--fail-soft);
    }
    strong {
        font-weight: 600;
    }
    ul {
        margin-top: 4px;
        padding-left: 18px;
    }
</style>
