<script lang="ts">
    import type { BoardSandboxes } from "../../../../classroom/api/model";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";
    import { minutes } from "../model/words";
    import SideSection from "./SideSection.svelte";
    import StudentLink from "./StudentLink.svelte";

    let { sandboxes }: { sandboxes: BoardSandboxes } = $props();
    const view = getBoardView();
    const restarting = new Submission();
    const { claimed, waiting, ready, max, problem } = $derived(sandboxes);
    const nameOf = (student: number | null): string =>
        (student !== null && view.students.get(student)?.name) || "Not in this class";
    const sorted = $derived(claimed.toSorted((one, other) => nameOf(one.student).localeCompare(nameOf(other.student))));
</script>

<SideSection
    title="Sandboxes"
    items={sorted}
    key={one => one.name}
    count={claimed.length}
    empty="Nobody has a sandbox."
>
    {#snippet item({ student, name, since })}
        <div class="sandbox">
            <div class="whose">
                {#if student === null}{nameOf(student)}{:else}<StudentLink {student} lesson={null} step={null} />{/if}
                <p class="form-note">{name} · {minutes(view.now - since)}</p>
            </div>
            {#if student !== null}
                <ConfirmButton
                    label="Restart"
                    warning="{nameOf(student)} loses containers and images, and keeps files and progress."
                    confirm="Restart the sandbox"
                    onconfirm={() => restarting.run(() => view.client.call("board/restart-sandbox", { student }))}
                />
            {/if}
        </div>
    {/snippet}
    <p class="form-note">{claimed.length} of {max} in use · {ready} ready · {waiting.length} waiting</p>
    {#if waiting.length > 0}<p class="form-note queue">Queue: {waiting.map(nameOf).join("; ")}</p>{/if}
    <Problem text={problem ?? undefined} />
    <Problem text={restarting.problem} />
</SideSection>

<style>
    .sandbox {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        gap: 4px 8px;
    }
    .whose {
        flex: 1 1 120px;
    }
    .queue {
        overflow-wrap: anywhere;
    }
</style>
