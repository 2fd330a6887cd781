<script lang="ts">
    import type { Board } from "../../../../classroom/api/feed";
    import { dateWords } from "../../class/words";
    import { getBoardView } from "../board-view.svelte";
    import { placeWords } from "../model/words";
    import SideSection from "./SideSection.svelte";
    import StudentLink from "./StudentLink.svelte";

    let { board }: { board: Board } = $props();
    const view = getBoardView();
    const open = $derived(
        board.results
            .flatMap(({ student, lesson, steps }) =>
                Object.entries(steps).flatMap(([step, { disputed }]) =>
                    disputed ? { student, lesson, step, ...disputed } : [],
                ),
            )
            .sort((one, other) => one.at - other.at),
    );
</script>

{#if open.length > 0 && !view.projector}
    <SideSection
        title="Regrade requests"
        items={open}
        key={({ student, lesson, step }) => `${student} ${lesson} ${step}`}
        count={open.length}
        empty=""
    >
        {#snippet item({ student, lesson, step, request, at })}
            <p><StudentLink {student} {lesson} {step} /></p>
            <p class="form-note">{placeWords(board, lesson, step)} · {dateWords(at)}</p>
            <p class="typed">{request}</p>
            <div>
                <button
                    class="button"
                    onclick={() => (view.dialog = { kind: "marking", at: { student, lesson, step } })}
                    >Review and answer</button
                >
            </div>
        {/snippet}
    </SideSection>
{/if}
