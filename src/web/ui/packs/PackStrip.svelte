<script lang="ts">
    import { estimate, timeLeft } from "../../../shared/text/estimate";
    import { t, translate } from "../../../shared/i18n/translate";
    import type { AwaitedPack } from "./awaited-pack";

    let { packs }: { packs: readonly AwaitedPack[] } = $props();

    /** The lesson's other packs wait behind it, and would only repeat it. */
    const shown = $derived(packs.some(pack => pack.holdsVm) ? packs.filter(pack => pack.holdsVm) : packs);
</script>

{#if shown.length > 0}
    <section class="strip" aria-label={t("Packs being built")}>
        {#each shown as pack (pack.name)}
            <div class="pack {pack.state}">
                {#if pack.state === "building"}
                    <p role="status">
                        <strong>{t("The server is building {pack}.", { pack: pack.title })}</strong>
                        {t("This happens once.")}
                        {pack.holdsVm
                            ? t("You can read the lesson meanwhile; the VM then starts by itself.")
                            : t("Commands that need it wait.")}
                    </p>
                    <p class="progress">
                        <progress aria-label={t("Building {pack}", { pack: pack.title })}></progress>
                        {#if pack.seconds !== undefined}<span class="time">{timeLeft(pack.seconds)}</span>{/if}
                        <span class="step">{translate(pack.progress)}</span>
                    </p>
                {:else if pack.state === "offered"}
                    <p role="status">
                        <strong
                            >{t("This lesson needs {pack}, which the server has not built yet.", {
                                pack: pack.title,
                            })}</strong
                        >
                        {pack.seconds === undefined
                            ? t(
                                  "Building it takes a long time, once for everybody, and continues if you close the page.",
                              )
                            : t("Building it takes {time}, once for everybody, and continues if you close the page.", {
                                  time: estimate(pack.seconds),
                              })}
                    </p>
                    <button class="button primary" onclick={pack.build}
                        >{t("Build {pack}", { pack: pack.title })}</button
                    >
                {:else}
                    <p role="alert">
                        <strong>{t("The server could not build {pack}.", { pack: pack.title })}</strong>
                        {pack.cause}
                        <span class="advice"
                            >{t("The server's terminal says what to do. You can still read the lessons.")}</span
                        >
                    </p>
                    <button class="button" onclick={pack.build}>{t("Try again")}</button>
                {/if}
            </div>
        {/each}
    </section>
{/if}

<style>
    .strip {
        flex: none;
        max-height: 30vh;
        overflow-y: auto;
        border-bottom: 1px solid var(--line);
        font-size: var(--text-s);
    }
    .pack {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 4px 16px;
        padding: 6px 14px;
        background: var(--accent-soft);
    }
    .pack > p:first-child {
        flex: 1 1 420px;
        overflow-wrap: anywhere;
    }
    .building > p:first-child {
        flex-basis: 100%;
    }
    .failed {
        background: var(--fail-soft);
    }
    .failed strong {
        color: var(--fail);
    }
    .advice {
        display: block;
        color: var(--ink-2);
    }
    .progress {
        display: flex;
        align-items: center;
        gap: 10px;
        min-width: 0;
        white-space: nowrap;
    }
    progress {
        flex: none;
        width: 56px;
        accent-color: var(--accent);
    }
    .time {
        font-weight: 500;
    }
    .step {
        overflow: hidden;
        color: var(--ink-2);
        text-overflow: ellipsis;
    }
</style>
