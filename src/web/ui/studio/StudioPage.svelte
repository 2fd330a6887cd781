<script lang="ts">
    import Plus from "@lucide/svelte/icons/plus";
    import { untrack } from "svelte";
    import { partsIn } from "../../../authoring/studio/lessons/outline";
    import type { Readable } from "../../../shared/state/store";
    import QuestionDialog from "../common/QuestionDialog.svelte";
    import { Watched } from "../common/watched.svelte";
    import { setWorkbench } from "../context";
    import Modal from "../forms/Modal.svelte";
    import HelpButton from "../header/HelpButton.svelte";
    import SideButton from "../header/SideButton.svelte";
    import type { AwaitedPack } from "../packs/awaited-pack";
    import { setVmWait } from "../packs/context";
    import PackStrip from "../packs/PackStrip.svelte";
    import NoticeList from "../status/NoticeList.svelte";
    import { addressOfDraft } from "./address";
    import EditView from "./edit/EditView.svelte";
    import LessonForm from "./LessonForm.svelte";
    import MachineView from "./MachineView.svelte";
    import ProveView from "./prove/ProveView.svelte";
    import PublishView from "./PublishView.svelte";
    import RemixView from "./remix/RemixView.svelte";
    import { MODES, type Studio } from "./studio.svelte";
    import StudioHeader from "./StudioHeader.svelte";

    let props: { studio: Studio; packs: Readable<readonly AwaitedPack[]> } = $props();
    const { studio, packs } = untrack(() => props);
    const { course, recording, editor } = studio;
    const { bench, record, playgrounds } = studio.parts;
    const { settings, code, panes } = setWorkbench(bench.workbench);
    const awaited = new Watched(packs);
    setVmWait(() => awaited.state.find(pack => pack.holdsVm));
    const conflict = $derived(
        editor.open.find(file => file.conflict && (studio.mode !== "Edit" || file !== editor.active)),
    );
    let isAdding = $state(false);

    $effect(() => code.paint(settings.dark, settings.forcedColors));
    $effect(() => recording.store());
    $effect(() => history.replaceState(null, "", addressOfDraft(record.id, course.folder)));
    $effect(() => {
        const { lesson, heading, all } = course;
        untrack(() => {
            if (lesson) bench.show(lesson, course.folder).catch(studio.report);
            else if (!heading && all.length > 0) studio.select(null); // it was deleted, or is a remix's first
        });
    });

    function beforeUnload(event: BeforeUnloadEvent): void {
        if (studio.isUnsaved || (!recording.take && recording.unrecordedFiles.length > 0)) event.preventDefault();
        void editor.saveAll();
    }
</script>

<svelte:head><title>{course.about?.title ?? record.title} · Studio · Drydock</title></svelte:head>
<svelte:window onbeforeunload={beforeUnload} onblur={() => editor.saveAll()} />

<div class="studio-page">
    <StudioHeader {settings}>
        <select
            class="form-input"
            aria-label="Lesson"
            hidden={course.all.length === 0}
            value={course.folder}
            onchange={async ({ currentTarget }) => {
                await studio.changeLesson(currentTarget.value);
                currentTarget.value = course.folder;
            }}
        >
            {#each course.all as { path, folder, title } (path)}<option value={folder}>{title}</option>{/each}
        </select>
        <button class="icon-button" aria-label="New lesson" title="New lesson" onclick={() => (isAdding = true)}
            ><Plus size={17} /></button
        >
        <nav aria-label="Studio">
            {#each MODES as mode (mode)}
                <button
                    class="plain-button"
                    aria-current={studio.mode === mode ? "page" : undefined}
                    onclick={() => studio.enter(mode)}>{mode}</button
                >
            {/each}
        </nav>
        {#snippet tools()}
            {#if studio.mode === "Record" || studio.mode === "Try"}
                {#if !panes.narrow}<SideButton />{/if}
                <HelpButton />
            {/if}
        {/snippet}
    </StudioHeader>
    <PackStrip packs={awaited.state} />
    {#if conflict}
        <p class="studio-note" role="alert">
            Your changes to {conflict.path} are not saved, because it was changed elsewhere.
            <button class="button" onclick={() => studio.enter("Edit").then(() => conflict && editor.choose(conflict))}
                >Show it</button
            >
        </p>
    {/if}
    {#if studio.mode === "Edit"}<EditView {studio} />
    {:else if studio.mode === "Remix"}<RemixView {studio} />
    {:else if studio.mode === "Prove"}<ProveView {studio} />
    {:else if studio.mode === "Publish"}<PublishView {studio} />
    {:else}<MachineView {studio} />{/if}
</div>
{#if isAdding}
    <Modal title="New lesson" onclose={() => (isAdding = false)}>
        <LessonForm
            {playgrounds}
            parts={partsIn(course.files).map(({ title }) => title)}
            oncreate={lesson => studio.addLesson(lesson).then(() => (isAdding = false))}
        />
    </Modal>
{/if}
<NoticeList />
<QuestionDialog />

<style>
    select {
        flex: 1 1 0;
        max-width: 260px;
        margin-left: 6px;
        text-overflow: ellipsis;
    }
    nav {
        display: flex;
        align-self: stretch;
        margin-left: 16px;
    }
    nav button {
        flex: 1;
        padding: 8px 14px;
        border-bottom: 2px solid transparent;
        color: var(--ink-2);
        font-weight: 500;
    }
    nav button:hover {
        background: var(--hover);
    }
    nav button:focus-visible {
        outline-offset: -3px;
    }
    nav button[aria-current] {
        border-color: var(--accent);
        color: var(--accent);
    }
    @media (max-width: 799px) {
        nav {
            order: 1;
            width: 100%;
            margin: 0;
        }
        nav button {
            padding: 8px 0;
        }
    }
</style>
