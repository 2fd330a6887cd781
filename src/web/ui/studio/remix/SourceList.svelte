<script lang="ts">
    import type { ArrangedPart } from "../../../../authoring/studio/remix/arrange";
    import type { Source } from "../../../../authoring/studio/remix/site-source";
    import { shortDuration } from "../../common/format";

    interface Props {
        offered: Source["parts"];
        parts: readonly ArrangedPart[];
        /** `part`: its folder. */
        onadd: (id: string, part: string) => void;
        ondrag: (event: DragEvent, id: string) => void;
    }
    let { offered, parts, onadd, ondrag }: Props = $props();
    const taken = $derived(parts.flatMap(({ lessons }) => lessons));
    /** A part that has just been added is the one to fill. */
    const last = $derived(parts.at(-1)?.folder);
    let into = $derived(last);
</script>

<section class="studio-card" aria-label="Drydock's lessons">
    <h2>Drydock's lessons</h2>
    <label class="form-field"
        >Add to
        <select class="form-input" bind:value={into}>
            {#each parts as { path, folder, title } (path)}<option value={folder}>{title}</option>{/each}
        </select>
    </label>
    {#each offered as part (part.title)}
        <details>
            <summary>{part.title}</summary>
            <ul class="studio-list">
                {#each part.lessons as lesson (lesson.id)}
                    {@const { id, title, summary, minutes } = lesson}
                    {@const isTaken = taken.includes(id)}
                    <li draggable={!isTaken} ondragstart={event => ondrag(event, id)}>
                        <div>
                            {title}
                            <p class="form-note">
                                {"part" in lesson ? "Drill · " : ""}{shortDuration(minutes)} · {summary}
                            </p>
                        </div>
                        <button
                            class="button"
                            aria-label="{isTaken ? 'Added' : 'Add'} {title}"
                            aria-disabled={isTaken || into === undefined}
                            onclick={() => !isTaken && into !== undefined && onadd(id, into)}
                            >{isTaken ? "Added" : "Add"}</button
                        >
                    </li>
                {/each}
            </ul>
        </details>
    {:else}
        <p class="form-note">This site's lessons have not been loaded.</p>
    {/each}
</section>

<style>
    /* beside the parts, so that any lesson can be dragged to any of them */
    @media (min-width: 800px) {
        section {
            position: sticky;
            top: 0;
            max-height: 75dvh;
            overflow-y: auto;
        }
    }
    li {
        display: grid;
        grid-template-columns: minmax(0, 1fr) auto;
        align-items: center;
        gap: 8px;
    }
    li[draggable="true"] {
        cursor: grab;
    }
    [aria-disabled="true"] {
        color: var(--ink-2);
        cursor: default;
    }
</style>
