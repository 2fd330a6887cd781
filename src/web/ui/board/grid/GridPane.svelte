<script lang="ts">
    import type { Board } from "../../../../classroom/api/feed";
    import { STUCK_AFTER } from "../../../../classroom/api/limits";
    import { dueWords } from "../../class/words";
    import { getBoardView } from "../board-view.svelte";
    import JoinInfo from "../dialogs/JoinInfo.svelte";
    import LessonSelect from "../LessonSelect.svelte";
    import { FILTERS } from "../model/arrange";
    import StatusMark from "./StatusMark.svelte";
    import StudentGrid from "./StudentGrid.svelte";

    let { board }: { board: Board } = $props();
    const view = getBoardView();
    const assignment = $derived(board.settings.assignments.find(({ lesson }) => lesson === view.lesson?.id));
    const ofSection = $derived(
        board.settings.sectionDues?.find(one => one.lesson === view.lesson?.id && one.section === view.section),
    );
</script>

<section aria-label="Students">
    <div class="tools">
        <LessonSelect
            lessons={board.lessons}
            value={view.lesson?.id ?? ""}
            none="All lessons in use"
            onchange={id => view.chooseLesson(id)}
        />
        {#if view.sections.length > 0}
            <select
                class="form-input"
                aria-label="Section"
                bind:value={
                    () => (view.sections.includes(view.section) ? view.section : ""), value => (view.section = value)
                }
            >
                <option value="">All sections</option>
                {#each view.sections as section (section)}<option>{section}</option>{/each}
            </select>
        {/if}
        <select class="form-input" aria-label="Show" bind:value={view.filter}>
            {#each Object.entries(FILTERS) as [filter, { label, test }] (filter)}
                <option value={filter}>{label} ({view.grid.rows.filter(test).length})</option>
            {/each}
        </select>
        {#if !view.projector}
            <input
                class="form-input"
                type="search"
                aria-label="Find a student"
                placeholder="Find a student"
                autocomplete="off"
                bind:value={view.search}
            />
        {/if}
        {#if assignment}<span class="form-note">Assigned · {dueWords((ofSection ?? assignment).due, view.now)}</span
            >{/if}
    </div>
    {#if board.students.length === 0}
        <div class="empty">
            <h2>Nobody has joined yet</h2>
            {#if board.settings.lms}<p>Students join by opening a Drydock link in the LMS.</p>
            {:else}<JoinInfo settings={board.settings} />{/if}
        </div>
    {:else}
        <StudentGrid />
        <ul class="legend" aria-label="Legend">
            <li><StatusMark status="passed" /> passed</li>
            <li><StatusMark status="passed" isUnverified /> passed, not verified</li>
            <li><StatusMark status="working" /> working</li>
            <li><StatusMark status="stuck" /> stuck: {STUCK_AFTER} or more failed checks</li>
            <li><StatusMark status="failed" /> failed a test or verification, marked 0, or refused</li>
            <li><StatusMark status="held" /> held: possible copy, or not marked</li>
            <li><b>2×</b> failed checks</li>
            <li><b>?2</b> help used</li>
        </ul>
    {/if}
</section>

<style>
    section {
        display: flex;
        flex-direction: column;
        min-width: 0;
        min-height: 0;
        background: var(--paper);
    }
    .tools,
    .legend {
        display: flex;
        flex-wrap: wrap;
        align-items: center;
        background: var(--chrome);
    }
    .tools {
        gap: 6px 8px;
        padding: 8px 14px;
        border-bottom: 1px solid var(--line);
    }
    .tools > :global(select) {
        max-width: min(100%, 22em);
    }
    input {
        flex: 0 1 11em;
        width: 8em;
    }
    .legend {
        gap: 0 16px;
        padding: 4px 14px;
        border-top: 1px solid var(--line);
        color: var(--ink-2);
        font-size: var(--text-xs);
        list-style: none;
    }
    .empty {
        display: grid;
        gap: 20px;
        padding: 32px 20px;
        overflow: auto;
        text-align: center;
    }
</style>
