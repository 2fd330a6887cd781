<script lang="ts">
    import "../forms/forms.css";
    import { onMount, untrack } from "svelte";
    import { MediaQuery } from "svelte/reactivity";
    import Later from "../common/Later.svelte";
    import type { Settings } from "../common/settings.svelte";
    import Tabs from "../forms/Tabs.svelte";
    import BoardHeader from "./BoardHeader.svelte";
    import { setBoardView, type BoardView } from "./board-view.svelte";
    import AssignmentsDialog from "./dialogs/AssignmentsDialog.svelte";
    import ExportDialog from "./dialogs/ExportDialog.svelte";
    import JoinDialog from "./dialogs/JoinDialog.svelte";
    import CoursesDialog from "./courses/CoursesDialog.svelte";
    import ExamsDialog from "./exams/ExamsDialog.svelte";
    import GridPane from "./grid/GridPane.svelte";
    import AnnouncementsDialog from "./help/AnnouncementsDialog.svelte";
    import HelpDialog from "./help/HelpDialog.svelte";
    import PresentDialog from "./help/PresentDialog.svelte";
    import PeopleDialog from "./people/PeopleDialog.svelte";
    import SidePane from "./side/SidePane.svelte";
    import StatisticsDialog from "./statistics/StatisticsDialog.svelte";
    import StudentDialog from "./student/StudentDialog.svelte";

    let { view, settings }: { view: BoardView; settings: Settings } = $props();
    setBoardView(untrack(() => view));
    onMount(() => view.start());
    const { board, connection, dialog } = $derived(view);
    const narrow = new MediaQuery("(max-width: 899px)");
    const hands = $derived(view.shown?.students.filter(({ hand }) => hand).length ?? 0);
    const hasRegrades = $derived(
        view.shown?.results.some(({ steps }) => Object.values(steps).some(step => step.disputed)),
    );
    const tabs = $derived([
        ["grid", "Students"],
        [
            "side",
            `Hands (${hands}), ${view.hasTeamsToConfirm ? "teams to confirm" : hasRegrades ? "regrade requests" : "reports, failures"}`,
        ],
    ] as const);
    let shown = $state<"grid" | "side">("grid");
    const student = $derived(dialog && "student" in dialog ? view.students.get(dialog.student) : undefined);
    const onclose = () => void (view.dialog = undefined);
</script>

<svelte:head><title>{hands > 0 ? `(${hands}) ` : ""}Board · Drydock</title></svelte:head>

<div class="board" class:projector={view.projector}>
    <BoardHeader {settings} />
    <main>
        <div role="alert">
            {#if connection.kind === "lost"}
                <p class="banner">
                    {connection.error.message}
                    {board ? "The board is out of date, and" : "The board"} reconnects by itself.
                </p>
            {:else if board?.settings.problem}<p class="banner">{board.settings.problem}</p>{/if}
        </div>
        {#if connection.kind === "refused"}
            <div class="nothing" role="alert">
                <h2>This link does not open the board</h2>
                <p>
                    {#if connection.error.code === "class.signed-out"}Open the instructor's link that <code
                            >drydock class</code
                        > printed, ask an instructor for a new link, or open the board from your LMS again.
                    {:else}{connection.error.message} {connection.error.advice}{/if}
                </p>
            </div>
        {:else if !board}<div class="nothing" role="status">Connecting to the class server…</div>
        {:else if narrow.current}
            <div class="tabbed">
                <Tabs label="Parts of the board" {tabs} bind:chosen={shown}>
                    {#if shown === "grid"}<GridPane {board} />{:else}<SidePane board={view.shown ?? board} />{/if}
                </Tabs>
            </div>
        {:else}<div class="panes"><GridPane {board} /><SidePane board={view.shown ?? board} /></div>{/if}
    </main>
</div>
{#if board && dialog?.kind === "join"}<JoinDialog {board} {onclose} />
{:else if board && dialog?.kind === "assignments"}<AssignmentsDialog {board} {onclose} />
{:else if board && dialog?.kind === "courses"}<CoursesDialog {onclose} />
{:else if board && dialog?.kind === "people"}<PeopleDialog {board} {onclose} />
{:else if board && dialog?.kind === "exams"}<ExamsDialog {board} {onclose} />
{:else if board && dialog?.kind === "export"}<ExportDialog {board} {onclose} />
{:else if board && dialog?.kind === "announcements"}<AnnouncementsDialog {board} {onclose} />
{:else if board && dialog?.kind === "statistics"}<StatisticsDialog {board} {onclose} />
{:else if board && dialog?.kind === "marking"}<Later
        load={() => import("./marking/MarkingDialog.svelte")}
        props={{ board, at: dialog.at, onclose }}
    />
{:else if board && dialog?.kind === "present"}<PresentDialog {onclose} />
{:else if board && dialog?.kind === "help" && student}
    {#key student.id}<HelpDialog {board} {student} report={dialog.report} {settings} {onclose} />{/key}
{:else if board && dialog?.kind === "student" && student}
    <StudentDialog {board} {student} firstLesson={dialog.lesson} firstStep={dialog.step} {onclose} />
{/if}

<style>
    .board,
    main,
    .tabbed {
        display: flex;
        flex-direction: column;
        min-height: 0;
    }
    .board {
        height: 100dvh;
    }
    .projector {
        --text-xs: 13.5px;
        --text-s: 14.5px;
        --text-m: 16px;
        font-size: var(--text-m);
    }
    main,
    .tabbed {
        flex: 1;
    }
    .banner {
        padding: 7px 14px;
        background: var(--warn-soft);
    }
    .panes {
        display: grid;
        flex: 1;
        grid-template: minmax(0, 1fr) / minmax(0, 1fr) clamp(270px, 24vw, 400px);
        min-height: 0;
    }
    .tabbed > :global([role="tabpanel"]) {
        display: grid;
        flex: 1;
        grid-template: minmax(0, 1fr) / minmax(0, 1fr);
        min-height: 0;
        padding: 0;
    }
</style>
