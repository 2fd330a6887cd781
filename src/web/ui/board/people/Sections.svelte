<!-- Sorts students into sections, or into teams. -->
<script lang="ts">
    import { SvelteSet } from "svelte/reactivity";
    import { english } from "../../../../shared/i18n/translate";
    import { LIMITS } from "../../../../classroom/api/limits";
    import type { BoardStudent } from "../../../../classroom/api/model";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { hasWords } from "../model/arrange";
    import { teamLabel } from "./proposal-words";

    let { students, kind }: { students: BoardStudent[]; kind: "section" | "team" } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const list = $props.id();
    const ticked = new SvelteSet<number>();
    let search = $state("");
    let name = $state("");
    let retroactive = $state(false);
    /** By id. Several sections may have a team of the same name. */
    const teams = $derived(
        new Map(
            students
                .toReversed()
                .flatMap(({ teamId, team: name = "", section }) =>
                    teamId ? [[teamId, teamLabel({ name, section })]] : [],
                ),
        ),
    );
    const names = $derived(kind === "section" ? view.sections : [...new Set(teams.values())].sort());
    const sectionOf = ({ section, teamId = 0 }: BoardStudent): string =>
        (kind === "section" ? section : teams.get(teamId)) ?? `no ${kind}`;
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
        const target = name.trim() || null;
        const [id] = [...teams].find(([, label]) => label === target) ?? [];
        await (kind === "section"
            ? view.client.call("board/section", { students: chosen, section: target })
            : view.client.call("board/team", { students: chosen, team: target, id, retroactive }));
        ticked.clear();
    }
</script>

<div class="form">
    <p class="form-note">
        {#if kind === "section"}A section can have its own due dates and assistants. A roster's Section column sorts
            students as they join.
        {:else}A team shares a project's repository, mark and extension. A student who moves gets the new team's work
            instead of their own. To rename a team, move all its members to a new name.{/if}
    </p>
    {#if students.length === 0}<p>Nobody has joined yet.</p>
    {:else}
        <input
            class="form-input"
            type="search"
            aria-label="Find by name or {kind}"
            placeholder="Find by name or {kind}"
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
                Move to {kind} (empty for none)
                <input class="form-input" {list} maxlength={LIMITS.name} bind:value={name} />
            </label>
            <datalist id={list}
                >{#each names as one (one)}<option value={one}></option>{/each}</datalist
            >
            {#if kind === "team"}<label class="form-choice"
                    ><input type="checkbox" bind:checked={retroactive} />Also in projects that are past their due date
                    or released</label
                >{/if}
            <Problem text={submission.problem} />
            <div>
                <button class="button primary"
                    >Move {english("{count} {count, plural, one {student} other {students}}", {
                        count: chosen.length,
                    })}</button
                >
            </div>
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
