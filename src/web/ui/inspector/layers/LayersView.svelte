<script lang="ts">
    import { sameImage } from "../../../../shared/domain/image-reference";
    import { msg } from "../../../../shared/i18n/message";
    import { t, translate } from "../../../../shared/i18n/translate";
    import { Watched } from "../../common/watched.svelte";
    import { getWorkbench } from "../../context";
    import Rich from "../../translation/Rich.svelte";
    import ImageLayers from "./ImageLayers.svelte";
    import { keyOf, nameOf } from "./layer-words";

    const view = getWorkbench().lab;
    const { images } = view.lab;
    const watched = new Watched(images);
    const found = $derived(watched.state);
    let first = $state<string>();
    let second = $state("");

    const linked = $derived(
        found.images.find(({ names }) => names.some(name => view.image && sameImage(name, view.image))),
    );
    const chosen = $derived(linked ?? found.images.find(image => keyOf(image) === first) ?? found.images[0]);
    const other = $derived(found.images.find(image => keyOf(image) === second && image !== chosen));

    function select(key: string): void {
        first = key;
        view.image = undefined;
    }
</script>

<section class="layers" aria-label={t("Layers of images")}>
    {#if view.image !== undefined && found.known && !linked}
        <p class="absent" role="status">
            <Rich
                text={msg("There is no image <code>{image}</code> yet. Pull or build it first.", { image: view.image })}
            />
        </p>
    {/if}
    {#if chosen}
        <div class="bar">
            <select
                aria-label={t("Image", undefined, "Docker image")}
                value={keyOf(chosen)}
                onchange={event => select(event.currentTarget.value)}
            >
                {#each found.images as image (image.id)}<option value={keyOf(image)}>{nameOf(image)}</option>{/each}
            </select>
            <select
                aria-label={t("Compare with")}
                value={second}
                onchange={event => (second = event.currentTarget.value)}
            >
                <option value="">{t("Compare with …")}</option>
                {#each found.images.filter(image => image !== chosen) as image (image.id)}<option value={keyOf(image)}
                        >{nameOf(image)}</option
                    >{/each}
            </select>
        </div>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
        <div class="side-body" class:two={other} tabindex="0" role="group" aria-label={t("Layers")}>
            {#each other ? [chosen, other] : [chosen] as image (image.id)}
                <ImageLayers {image} images={found.images} beside={image === chosen ? other : chosen} />
            {/each}
        </div>
    {:else}
        <div class="nothing" role={found.problem ? "alert" : undefined}>
            {#if found.problem}
                <h2>{translate(found.problem.texts.message)}</h2>
                <p>{translate(found.problem.texts.advice)}</p>
            {:else if found.known}
                <h2>{t("No images yet")}</h2>
                <p><Rich text={msg("Pull one with <code>docker pull busybox</code>, or build your own.")} /></p>
            {:else}
                <p>{t("Reading the images …")}</p>
            {/if}
        </div>
    {/if}
</section>

<style>
    .layers {
        display: flex;
        flex-direction: column;
        height: 100%;
        min-height: 0;
        container-type: inline-size;
    }
    .bar {
        display: flex;
        gap: 6px;
        flex: none;
        padding: 6px 9px;
        border-bottom: 1px solid var(--line);
    }
    .absent {
        padding: 7px 10px;
        background: var(--warn-soft);
        font-size: var(--text-s);
        overflow-wrap: anywhere;
    }
    select {
        flex: 1 1 0;
        min-width: 0;
        height: 26px;
        padding: 0 6px;
        border: 1px solid var(--ink-3);
        border-radius: var(--radius);
        background: var(--paper);
        font-size: var(--text-s);
        text-overflow: ellipsis;
        cursor: pointer;
    }
    select:hover {
        border-color: var(--ink);
    }
    @container (min-width: 560px) {
        .two {
            display: grid;
            grid-template-columns: 1fr 1fr;
            align-items: start;
        }
        .two > :global(:first-child) {
            border-right: 1px solid var(--line);
        }
    }
</style>
