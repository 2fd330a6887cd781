<script lang="ts">
    import { untrack } from "svelte";
    import type { Readable } from "../../../shared/state/store";
    import { t } from "../../../shared/i18n/translate";
    import { Watched } from "../common/watched.svelte";
    import InsteadOfLesson from "./InsteadOfLesson.svelte";

    type State = { kind: "elsewhere"; refusal: string | undefined } | { kind: "asking" | "taking" | "here" | "lost" };
    interface Claim {
        readonly state: Readable<State>;
        take(options?: { force?: boolean }): Promise<void>;
    }

    /** Another tab holds the lesson. `moved`: this tab held it before. `onServer`: this tab would use the sandbox. */
    let {
        claim,
        lesson,
        moved,
        onServer = false,
    }: { claim: Claim; lesson: string; moved: boolean; onServer?: boolean } = $props();
    const watched = new Watched(untrack(() => claim.state));
    const state = $derived(watched.state);
    const refusal = $derived(state.kind === "elsewhere" ? state.refusal : undefined);
    const taking = $derived(state.kind === "taking" || state.kind === "here");
</script>

<svelte:head><title>{t("{lesson} (open in another tab)", { lesson })} · Drydock</title></svelte:head>

<InsteadOfLesson title={moved ? t("You moved this lesson to another tab") : t("This lesson is open in another tab")}>
    <p class="lesson">{lesson}</p>
    <p>
        {#if moved}
            {t("Your work was saved and moved there.")}
            {#if !onServer}{t("The machine in this tab is shut down.")}{/if}
        {:else}
            {t("A lesson works in one tab at a time, so that two tabs cannot overwrite each other's files.")}
        {/if}
    </p>
    <p>
        {#if onServer}
            {moved
                ? t("You can take the lesson back: the other tab saves your files and progress.")
                : t("You can use it here instead: the other tab saves your files and progress.")}
            {t(
                "Your sandbox on the server keeps its containers and images, but commands running in the other tab may stop.",
            )}
        {:else}
            {moved
                ? t(
                      "You can take the lesson back: the other tab saves your files and progress and a checkpoint, then shuts down its machine.",
                  )
                : t(
                      "You can use it here instead: the other tab saves your files and progress and a checkpoint, then shuts down its machine.",
                  )}
            {t("Your containers, images and terminals resume here.")}
        {/if}
    </p>
    {#if refusal}<p class="refusal" role="alert">
            {refusal}
            {t("Go there and save them, or use the lesson here without them.")}
        </p>{/if}
    <!-- svelte-ignore a11y_autofocus (the page has nothing else to do) -->
    <button
        class="button primary"
        autofocus
        aria-disabled={taking}
        onclick={() => void claim.take({ force: refusal !== undefined })}
    >
        {refusal ? t("Use it here anyway") : moved ? t("Take it back") : t("Use it here")}
    </button>
    <p class="progress" role="status">{taking ? t("Waiting for the other tab to save your work…") : ""}</p>
</InsteadOfLesson>

<style>
    p.lesson {
        margin-top: -8px;
        color: var(--ink-3);
    }
    p.refusal {
        padding: 10px 14px;
        border-radius: var(--radius-l);
        background: var(--fail-soft);
        color: var(--fail);
    }
    .button {
        min-height: 36px;
        margin-top: 8px;
        padding-inline: 18px;
    }
    .button[aria-disabled="true"] {
        opacity: 0.6;
    }
    p.progress {
        min-height: 1.5em;
        color: var(--ink-3);
        font-size: var(--text-m);
    }
</style>
