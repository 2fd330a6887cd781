<script lang="ts">
    import { textWithAdviceOf } from "../../../shared/errors";
    import { list } from "../../../shared/i18n/message";
    import { t, translate } from "../../../shared/i18n/translate";
    import { isPlayground } from "../../../course/format/lesson-address";
    import { addressOf, parseAddress, parsePageAddress, START_ADDRESS } from "../routes/address";
    import DeviceReport from "../device-check/DeviceReport.svelte";
    import PrintedLesson from "../print/PrintedLesson.svelte";
    import { lessonTranslations } from "../translation/lesson-translations.svelte";
    import type { Library } from "./library";

    /** Lessons as text, below the reason why this browser cannot run them. */
    let { missing, library }: { missing: readonly string[]; library: Library } = $props();
    const lessonInAddress = () => {
        const lesson = parseAddress(location.hash)?.lesson;
        return lesson !== undefined && isPlayground(lesson) ? undefined : lesson;
    };
    let id = $state(lessonInAddress());
    let page = $state(parsePageAddress(location.hash)?.page);
    let main: HTMLElement;

    function follow() {
        id = lessonInAddress();
        page = parsePageAddress(location.hash)?.page;
        main.scrollTop = 0;
        main.focus();
    }
</script>

<svelte:window onhashchange={follow} />

{#snippet failed(error: unknown)}
    <p role="alert">{translate(textWithAdviceOf(error))}</p>
{/snippet}

<main bind:this={main} tabindex="-1">
    <div class="column">
        <section class="reason" aria-labelledby="reason">
            <p id="reason"><b>{t("This browser cannot run Drydock")}</b></p>
            <p>
                {t("It lacks {features}. You can read the lessons here, but not run commands or checks.", {
                    features: list(missing, "commas"),
                })}
            </p>
            <p>
                {missing.includes("WebAssembly")
                    ? t(
                          "Use a current Chrome, Edge, Firefox or Safari. If you do, turn off Lockdown Mode or enhanced security for this site: they disable WebAssembly.",
                      )
                    : t("Use a current Chrome, Edge, Firefox or Safari.")}
            </p>
        </section>
        {#if page === "check"}
            <h1>{t("Check your device")}</h1>
            <DeviceReport lines={[`This browser cannot run Drydock. Missing features: ${missing.join(", ")}`]} />
            <p><a href={START_ADDRESS}>{t("All lessons")}</a></p>
        {:else if id === undefined}
            <h1>{t("Lessons")}</h1>
            {#await library.courses() then courses}
                {#each courses as { course, parts }, index (index)}
                    <h2 lang={course?.language}>{course?.title ?? t("Course")}</h2>
                    {#each parts as part (part.id)}
                        <h3 lang={course?.language}>{part.title}</h3>
                        <ol lang={course?.language}>
                            {#each part.lessons as lesson (lesson.id)}
                                <li><a href={addressOf(lesson.id)}>{lesson.title}</a></li>
                            {/each}
                        </ol>
                    {/each}
                {/each}
            {:catch error}{@render failed(error)}{/await}
        {:else}
            <p><a href={START_ADDRESS}>{t("All lessons")}</a></p>
            {#await library.lesson(id) then { lesson, previous, next }}
                {@const texts = lessonTranslations.textsOf(lesson)}
                {#key lesson}
                    <div><PrintedLesson {lesson} picture={path => library.picture(lesson.id, path)} /></div>
                {/key}
                <nav aria-label={t("Other lessons")}>
                    {#if previous}<a href={addressOf(previous.id)}
                            >{t("Previous: {title}", { title: texts.translate(previous.title) })}</a
                        >{/if}
                    {#if next}<a href={addressOf(next.id)}
                            >{t("Next: {title}", { title: texts.translate(next.title) })}</a
                        >{/if}
                </nav>
            {:catch error}{@render failed(error)}{/await}
        {/if}
    </div>
</main>

<style>
    main {
        height: 100%;
        overflow: auto;
        outline: none;
        background: var(--paper);
        font-size: var(--text-prose);
    }
    main:focus-visible {
        box-shadow: none;
    }
    .column {
        max-width: 760px;
        margin: 0 auto;
        padding: 20px 16px 48px;
    }
    .column > :global(* + *) {
        margin-top: 14px;
    }
    .reason {
        display: grid;
        gap: 4px;
        padding: 12px 14px;
        border-left: 3px solid var(--warn);
        border-radius: var(--radius);
        background: var(--warn-soft);
    }
    li + li {
        margin-top: 6px;
    }
    nav {
        display: flex;
        flex-wrap: wrap;
        justify-content: space-between;
        gap: 12px;
        padding-top: 14px;
        border-top: 1px solid var(--line);
    }
    main :global(a:not([href])) {
        text-decoration: none;
    }
</style>
