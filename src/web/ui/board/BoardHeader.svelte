<script lang="ts">
    import type { Settings } from "../common/settings.svelte";
    import Mark from "../header/Mark.svelte";
    import ThemeButton from "../header/ThemeButton.svelte";
    import { getBoardView } from "./board-view.svelte";
    import LmsButton from "./lms/LmsButton.svelte";

    let { settings }: { settings: Settings } = $props();
    const view = getBoardView();
    const { board } = $derived(view);
    const changes = $derived(board?.settings.courseChanges);
    const online = $derived(board?.students.filter(({ presence }) => presence.online).length ?? 0);
</script>

<header>
    <Mark />
    <h1>{board?.settings.about.title ?? "Board"}</h1>
    {#if board}
        <p>{board.students.length} joined · {online} online</p>
        <div class="tools">
            {#if !board.settings.lms}
                <button class="button" onclick={() => (view.dialog = { kind: "join" })}>Join code</button>
            {/if}
            <button class="button" onclick={() => (view.dialog = { kind: "exams" })}>Exams</button>
            <button class="button" onclick={() => (view.dialog = { kind: "announcements" })}>Announcements</button>
            <button class="button" onclick={() => (view.dialog = { kind: "statistics" })}>Statistics</button>
            {#if board.lessons.some(({ project, steps }) => project ?? steps.some(({ manual }) => manual))}
                <button class="button" disabled={view.projector} onclick={() => (view.dialog = { kind: "marking" })}
                    >Marking</button
                >
            {/if}
            {#if view.isInstructor}
                <button class="button" onclick={() => (view.dialog = { kind: "present" })}>Present</button>
                <button class="button" onclick={() => (view.dialog = { kind: "courses" })}>Courses</button>
                <button class="button" onclick={() => (view.dialog = { kind: "assignments" })}
                    >Assignments{changes ? ` (${changes} changed)` : ""}</button
                >
                <button class="button" onclick={() => (view.dialog = { kind: "export" })}>Export</button>
                <button class="button" disabled={view.projector} onclick={() => (view.dialog = { kind: "people" })}
                    >People</button
                >
                <LmsButton {board} />
            {/if}
            <button
                class="button"
                class:primary={view.projector}
                aria-pressed={view.projector}
                title="Hides names and everything that students wrote"
                onclick={() => view.toggleProjector()}>Projector</button
            >
        </div>
    {/if}
    <ThemeButton {settings} />
</header>

<style>
    header {
        display: flex;
        flex: none;
        flex-wrap: wrap;
        align-items: center;
        gap: 6px 10px;
        min-height: 46px;
        padding: 6px 10px 6px 14px;
        border-bottom: 1px solid var(--line);
    }
    h1 {
        flex: 1 1 0;
        overflow: hidden;
        font-size: 15px;
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    p {
        color: var(--ink-2);
        font-variant-numeric: tabular-nums;
    }
    .tools {
        display: flex;
        flex-wrap: wrap;
        gap: 6px;
    }
    @media (max-width: 1199px) {
        .tools {
            flex-basis: 100%;
            order: 1;
        }
    }
</style>
