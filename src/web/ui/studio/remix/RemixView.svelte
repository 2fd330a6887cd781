<script lang="ts">
    import ArrowDown from "@lucide/svelte/icons/arrow-down";
    import ArrowUp from "@lucide/svelte/icons/arrow-up";
    import GripVertical from "@lucide/svelte/icons/grip-vertical";
    import X from "@lucide/svelte/icons/x";
    import { onMount, tick, untrack } from "svelte";
    import type { Edits } from "../../../../authoring/studio/drafts/draft";
    import { newPart } from "../../../../authoring/studio/lessons/new-lesson";
    import { arrangement, changeOf, place, type ArrangedPart } from "../../../../authoring/studio/remix/arrange";
    import Problem from "../../forms/Problem.svelte";
    import RequiredText from "../../forms/RequiredText.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import ProblemList from "../ProblemList.svelte";
    import type { Studio } from "../studio.svelte";
    import PartHeading from "./PartHeading.svelte";
    import RemixSteps from "./RemixSteps.svelte";
    import SourceList from "./SourceList.svelte";

    type Target = NonNullable<Parameters<typeof place>[2]>;

    let props: { studio: Studio } = $props();
    const studio = untrack(() => props.studio);
    const { course } = studio;
    const { remix } = course;
    const submission = new Submission();
    const parts = $derived(arrangement(course.files));
    const titles = $derived(
        new Map(
            [...remix.offered.flatMap(({ lessons }) => lessons), ...course.lessons].map(one => [one.id, one.title]),
        ),
    );
    const problems = $derived(course.isBorrowed ? course.problems : remix.problems);
    let dragged = $state<string>();
    let over = $state.raw<Target>();
    let announcement = $state("");
    let title = $state("");
    let summary = $state("");
    onMount(() => void remix.load());

    const titleOf = (id: string): string => titles.get(id) ?? id;
    const ownFolder = (id: string): string | undefined => course.lessons.find(one => one.id === id)?.folder;
    /** The author's own lesson is a folder in its part. */
    const mayGo = (id: string, part: string): boolean => ownFolder(id)?.startsWith(`${part}/`) ?? true;
    const save = (edits: () => Edits): Promise<void> => submission.run(() => course.draft.edit(edits()));

    async function move(id: string, to?: Target): Promise<void> {
        const focused = document.activeElement?.getAttribute("aria-label");
        await save(() => place(course.files, id, to));
        const part = parts.find(({ lessons }) => lessons.includes(id));
        announcement = `${titleOf(id)} is ${part ? `number ${part.lessons.indexOf(id) + 1} in ${part.title}` : "not in the course"}.`;
        await tick();
        // a row that has moved is a new element
        if (focused) document.querySelector<HTMLElement>(`[aria-label="${CSS.escape(focused)}"]`)?.focus();
    }

    async function remove(id: string): Promise<void> {
        const asked = {
            title: `Remove ${titleOf(id)}?`,
            text: "The text and checks that you wrote for it are removed too.",
            yes: "Remove",
            no: "Cancel",
        };
        const hasOwnWork = Object.keys(changeOf(course.files, id).replace).length > 0;
        if (!hasOwnWork || (await studio.parts.bench.workbench.question.ask(asked))) await move(id);
    }

    /** One place up or down, into the neighbouring part at either end. */
    function beside(part: ArrangedPart, id: string, by: -1 | 1): Target | undefined {
        const at = part.lessons.indexOf(id) + by;
        if (part.lessons[at] !== undefined) return { part: part.folder, before: part.lessons[by < 0 ? at : at + 1] };
        const next = parts[parts.indexOf(part) + by];
        if (!next || !mayGo(id, next.folder)) return undefined;
        return { part: next.folder, before: by < 0 ? undefined : next.lessons[0] };
    }

    function startDrag(event: DragEvent, id: string): void {
        event.dataTransfer?.setData("text/plain", id); // Firefox drags nothing without data
        dragged = id;
    }

    function dragOver(event: DragEvent & { currentTarget: HTMLElement }, { folder, lessons }: ArrangedPart): void {
        if (dragged === undefined || !mayGo(dragged, folder)) return;
        event.preventDefault();
        const rows = [...event.currentTarget.querySelectorAll(".row")].map(row => row.getBoundingClientRect());
        over = { part: folder, before: lessons[rows.findIndex(row => event.clientY < row.top + row.height / 2)] };
    }

    function drop(event: DragEvent): void {
        event.preventDefault();
        if (dragged !== undefined && over) void move(dragged, over);
        dragged = over = undefined;
    }

    async function addPart(): Promise<void> {
        await course.draft.edit(newPart(course.files, title.trim(), summary.trim()).edits);
        title = summary = "";
    }

    const isBare = ({ folder, lessons, path }: ArrangedPart): boolean =>
        lessons.length === 0 && [...course.files.keys()].every(one => one === path || !one.startsWith(`${folder}/`));
</script>

<svelte:window ondragend={() => (dragged = over = undefined)} />

<main class="studio-sheet">
    <h1>Remix</h1>
    <p>
        Add Drydock's lessons, drills and projects to your parts, and drag them into order. Your course refers to them,
        so it gets their corrections.
    </p>
    <Problem text={submission.problem ?? remix.failure} />
    {#if remix.failure}<div><button class="button" onclick={() => remix.load()}>Try again</button></div>{/if}
    <p class="visually-hidden" role="status">{announcement}</p>
    <div class="columns">
        <div class="studio-list">
            {#each parts as part (part.path)}
                <section
                    class="studio-card"
                    class:target={over?.part === part.folder}
                    aria-label={part.title}
                    ondragover={event => dragOver(event, part)}
                    ondrop={drop}
                >
                    <PartHeading {studio} {part} isFirst={part === parts[0]} isLast={part === parts.at(-1)} {save} />
                    <ol class="studio-list">
                        {#each part.lessons as id (id)}
                            {@const [up, down] = [beside(part, id, -1), beside(part, id, 1)]}
                            <li class:before={over?.part === part.folder && over.before === id}>
                                <div
                                    class="row"
                                    role="group"
                                    draggable="true"
                                    ondragstart={event => startDrag(event, id)}
                                >
                                    <GripVertical size={15} aria-hidden="true" />
                                    <span>{titleOf(id)}</span>
                                    <button
                                        class="icon-button"
                                        aria-label="Move {titleOf(id)} up"
                                        disabled={!up}
                                        onclick={() => move(id, up)}><ArrowUp size={15} /></button
                                    >
                                    <button
                                        class="icon-button"
                                        aria-label="Move {titleOf(id)} down"
                                        disabled={!down}
                                        onclick={() => move(id, down)}><ArrowDown size={15} /></button
                                    >
                                    <button
                                        class="icon-button"
                                        aria-label="Remove {titleOf(id)}"
                                        disabled={ownFolder(id) !== undefined}
                                        onclick={() => remove(id)}><X size={15} /></button
                                    >
                                </div>
                                {#if ownFolder(id) === undefined}<RemixSteps {studio} {id} {save} />{/if}
                            </li>
                        {/each}
                    </ol>
                    {#if part.lessons.length === 0}<p class="form-note">No lessons yet.</p>{/if}
                    {#if isBare(part) && parts.length > 1}
                        <div>
                            <button class="button quiet" onclick={() => save(() => new Map([[part.path, undefined]]))}
                                >Remove this part</button
                            >
                        </div>
                    {/if}
                </section>
            {/each}
            <form class="studio-card" aria-label="New part" onsubmit={submission.submit(addPart)}>
                <RequiredText label="Title of a new part" maxlength={200} bind:value={title} />
                <RequiredText label="What it teaches" maxlength={300} bind:value={summary} />
                <div><button class="button">Add the part</button></div>
            </form>
            {#if problems.length > 0}<ProblemList {problems} onshow={problem => studio.showProblem(problem)} />{/if}
        </div>
        {#if remix.folder === undefined}
            <SourceList offered={remix.offered} {parts} onadd={(id, part) => move(id, { part })} ondrag={startDrag} />
        {/if}
    </div>
</main>

<style>
    main {
        grid-template-columns: minmax(0, 1100px);
    }
    .columns {
        display: grid;
        grid-template-columns: repeat(auto-fit, minmax(min(340px, 100%), 1fr));
        align-items: start;
        gap: 18px;
    }
    .target {
        border-color: var(--accent);
    }
    li {
        border-top: 2px solid transparent;
    }
    .before {
        border-color: var(--accent);
    }
    .row {
        display: flex;
        align-items: center;
        gap: 4px;
        cursor: grab;
    }
    .row span {
        flex: 1;
    }
</style>
