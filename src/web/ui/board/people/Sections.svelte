<script lang="ts">
    import { SvelteSet } from "svelte/reactivity";
    import { LIMITS } from "../../../../classroom/api/limits";
    import type { BoardStudent } from "../../../../classroom/api/model";
    import { plural } from "../../common/format";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { hasWords } from "../model/arrange";

    let { students }: { students: BoardStudent[] } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const list = $props.id();
    const ticked = new SvelteSet<number>();
    let search = $state("");
    let section = $state("");
    const sectionOf = (student: BoardStudent): string => student.section ?? "no section";
    const shown = $derived(
        students
            .filter(one => hasWords(`${one.name} ${sectionOf(one)}`, search))
            .sort((one, other) => one.name.localeCompare(other.name)),
    );
    const chosen = $derived(students.map(({ id }) => id).filter(id => ticked.has(id)));

    function tick(some: BoardStudent[], on: boolean): void {
        for (const { id } of some)
            if (on) ticked.add(id);
            else ticked.delete(id);
    }

    async function move(): Promise<void> {
        await view.client.call("board/section", { students: chosen, section: section.trim() || null });
        ticked.clear();
    }
</script>

<div class="form">
    <p class="form-note">
        A section can have its own due dates and assistants. A roster's Section column sorts students as they join.
    </p>
    {#if students.length === 0}<p>Nobody has joined yet.</p>
    {:else}
        <input
            class="form-input"
            type="search"
            aria-label="Find by name or section"
            placeholder="Find by name or section"
            bind:value={search}
        />
        <div class="students" role="group" aria-label="Students">
            <label class="form-choice">
                <input
                    type="checkbox"
                    bind:checked={
                        () => shown.length > 0 && shown.every(({ id }) => ticked.has(id)), on => tick(shown, on)
                    }
                />
                <b>All {shown.length} shown</b>
            </label>
            {#each shown as student (student.id)}
                <label class="form-choice">
                    <input type="checkbox" bind:checked={() => ticked.has(student.id), on => tick([student], on)} />
                    <span
                        ><bdi>{student.name}</bdi>
                        <span class="form-note">· <bdi>{sectionOf(student)}</bdi></span></span
                    >
                </label>
            {/each}
        </div>
        <form class="form" onsubmit={submission.submit(move)}>
            <label class="form-field">
                Move to section (empty for none)
                <input class="form-input" {list} maxlength={LIMITS.name} bind:value={section} />
            </label>
            <datalist id={list}
                >{#each view.sections as one (one)}<option value={one}></option>{/each}</datalist
            >
            <Problem text={submission.problem} />
            <div><button class="button primary">Move {plural(chosen.length, "student")}</button></div>
        </form>
    {/if}
</div>

<style>
    .students {
        max-height: 35dvh;
        overflow: auto;
        overflow-wrap: anywhere;
    }
</style>
