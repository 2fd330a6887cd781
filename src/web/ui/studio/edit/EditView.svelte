<script lang="ts">
    import { untrack } from "svelte";
    import { english } from "../../../../shared/i18n/translate";
    import { getWorkbench } from "../../context";
    import ConflictBar from "../../editor/ConflictBar.svelte";
    import FileTree from "../../editor/FileTree.svelte";
    import ProblemList from "../ProblemList.svelte";
    import type { Studio } from "../studio.svelte";
    import { completeFrontMatter, lessonSchemas, markProblems } from "./lesson-language";
    import StudentView from "./StudentView.svelte";

    let props: { studio: Studio } = $props();
    const studio = untrack(() => props.studio);
    const { course, editor, code } = studio;
    const { settings } = getWorkbench();
    const { folder } = studio.parts.record;
    const WAY_OUT = "studio-way-out";
    const PANES = ["Files", "Text", "Student's view"] as const;
    /** Where there is room for one. Choosing a file shows its text. */
    let shown: (typeof PANES)[number] = $derived.by(() => (editor.active ? "Text" : "Files"));
    let problems: HTMLElement;
    const tree = {
        title: "Course files",
        editor,
        add: (files: File[], into: string) => studio.addFiles(files, into).catch(studio.report),
        closed: course.lessons.map(one => one.folder).filter(one => one !== course.folder),
    };

    $effect(() => code.module && completeFrontMatter(code.module.monaco));
    $effect(() => code.paint(settings.dark, settings.forcedColors));
    $effect(() => {
        const { surface, module } = code;
        if (!surface || !module) return;
        surface.schemas = lessonSchemas;
        surface.keepOnly(editor.open);
        for (const file of editor.open) surface.relabel(file);
        surface.show(editor.active);
        surface.look = { fontSize: settings.codeSize, screenReader: settings.screenReader, wayOut: WAY_OUT };
        surface.follow(editor.entries);
        if (surface.model)
            markProblems(
                module.monaco,
                surface.model,
                course.problems.filter(({ file }) => file === editor.active?.path),
            );
    });

    function onKey(event: KeyboardEvent): void {
        if (event.key !== "F6") return;
        event.preventDefault();
        if (code.surface?.element.contains(document.activeElement)) problems.focus();
        else code.surface?.focus();
    }
</script>

<svelte:window onkeydowncapture={onKey} />

<main>
    <div class="files" class:shown={shown === "Files"}><FileTree of={tree} /></div>
    <section class="text" class:shown={shown === "Text"} aria-label="Lesson editor">
        <p class="visually-hidden" id={WAY_OUT}>Tab indents. To leave the editor, press F6.</p>
        <div class="side-bar">
            <span class="path">{editor.active?.path ?? "No file is open"}</span>
            <span class="form-note"
                >{studio.isUnsaved
                    ? "Not saved yet"
                    : `Saved in ${folder ? `the folder ${folder.name}` : "this browser"}`}</span
            >
        </div>
        <ConflictBar {editor} />
        <div class="code" {@attach node => code.surface?.mount(node)}></div>
        <div class="problems" tabindex="-1" bind:this={problems}>
            <p class="form-note" role="status">
                {course.problems.length === 0
                    ? "No problems"
                    : english("{count} {count, plural, one {problem} other {problems}}", {
                          count: course.problems.length,
                      })} in {course.heading?.title ?? "this course"}
            </p>
            {#if course.problems.length > 0}<ProblemList
                    problems={course.problems}
                    onshow={problem => studio.showProblem(problem)}
                />{/if}
        </div>
    </section>
    <section class="student" class:shown={shown === "Student's view"} aria-label="Student's view">
        <StudentView {studio} />
    </section>
</main>
<nav aria-label="Panes">
    {#each PANES as pane (pane)}<button
            class="button"
            class:quiet={shown !== pane}
            aria-pressed={shown === pane}
            onclick={() => (shown = pane)}>{pane}</button
        >{/each}
</nav>

<style>
    main {
        display: grid;
        flex: 1;
        grid-template: minmax(0, 1fr) / clamp(190px, 18%, 280px) minmax(0, 3fr) minmax(0, 2fr);
        min-height: 0;
    }
    section {
        display: flex;
        flex-direction: column;
        border-left: 1px solid var(--line);
    }
    .files {
        background: var(--chrome);
    }
    .side-bar {
        gap: 12px;
        padding: 0 12px;
        white-space: nowrap;
    }
    .path {
        flex: 1;
        overflow: hidden;
        text-overflow: ellipsis;
    }
    .code {
        flex: 1;
        min-height: 0;
        overflow: hidden;
    }
    .problems {
        display: grid;
        gap: 6px;
        flex: none;
        align-content: start;
        height: min(150px, 25%); /* if it grew with a new problem, it would cover the line being typed */
        overflow-y: auto;
        padding: 6px 12px;
        border-top: 1px solid var(--line);
        background: var(--chrome);
        outline-offset: -2px;
    }
    nav {
        display: none;
        grid-auto-flow: column;
        gap: 6px;
        padding: 6px;
        border-top: 1px solid var(--line);
        background: var(--chrome);
    }
    @media (max-width: 799px) {
        main {
            grid-template-columns: minmax(0, 1fr);
        }
        main > :not(.shown) {
            display: none;
        }
        nav {
            display: grid;
        }
    }
</style>
