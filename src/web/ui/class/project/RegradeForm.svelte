<script lang="ts" module>
    import { SvelteMap } from "svelte/reactivity";

    /** The open forms' texts, by student, lesson and item. They outlast the pane, which a phone replaces with the terminal. */
    const drafts = new SvelteMap<string, string>();
</script>

<script lang="ts">
    import { LIMITS } from "../../../../classroom/api/limits";
    import { t } from "../../../../shared/i18n/translate";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getClassView } from "../class-view.svelte";

    let { lesson, item, title }: { lesson: string; item: string; title: string } = $props();
    const [view, sending] = [getClassView(), new Submission()];
    const key = $derived(`${view.member?.view?.student ?? 0} ${lesson} ${item}`);
    const text = $derived(drafts.get(key));

    async function send(): Promise<void> {
        await view.classroom.requestRegrade(lesson, item, text!);
        await view.loadOwnWork(lesson);
        drafts.delete(key);
    }
</script>

<svelte:window onbeforeunload={(event: Event) => text?.trim() && event.preventDefault()} />

{#if text === undefined}
    <div>
        <button
            class="button quiet"
            aria-label={t("Request a regrade: {title}", { title })}
            onclick={() => drafts.set(key, "")}>{t("Request a regrade")}</button
        >
    </div>
{:else}
    <form class="form" onsubmit={sending.submit(send)}>
        <label class="form-field"
            >{t("What was marked wrongly, and why?")}
            <textarea
                class="form-input"
                rows="3"
                required
                maxlength={LIMITS.note}
                bind:value={() => text, typed => drafts.set(key, typed)}
                {@attach (field: HTMLElement) => field.focus()}></textarea>
        </label>
        <p class="form-note">{t("You can ask once for each item. Its points can go up or down.")}</p>
        <Problem text={sending.problem} />
        <div class="form-row">
            <button class="button primary">{t("Send the request")}</button>
            <button type="button" class="button" onclick={() => drafts.delete(key)}>{t("Cancel")}</button>
        </div>
    </form>
{/if}

<style>
    .form {
        gap: 8px;
    }
</style>
