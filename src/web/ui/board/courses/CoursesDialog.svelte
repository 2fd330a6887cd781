<script lang="ts">
    import { onMount } from "svelte";
    import { english } from "../../../../shared/i18n/translate";
    import type { ClassCourse } from "../../../../classroom/api/course-routes";
    import { leftOutOfCourse } from "../../common/left-out";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";

    let { onclose }: { onclose: () => void } = $props();
    const view = getBoardView();
    const loading = new Submission();
    const submission = new Submission();
    let courses = $state.raw<ClassCourse[]>([]);
    let pending = $state.raw<{ warnings: string[]; proceed: () => Promise<void>; keepMarks?: () => Promise<void> }>();
    let status = $state("");
    let chooser: HTMLInputElement;
    let chooseButton: HTMLElement;

    const load = () => loading.run(async () => ({ courses } = await view.client.call("board/courses", {})));
    onMount(load);

    function reset(): void {
        pending = undefined;
        status = "";
        chooseButton.focus();
    }

    async function publish(content: string, confirmed: boolean, keepMarks = false): Promise<void> {
        reset();
        const request = { content, confirmed, keepMarks };
        const { isPublished, warnings } = await view.client.call("board/publish-course", request);
        if (isPublished) status = "Published. A student who has one of its lessons open gets it at the next reload.";
        else
            pending = {
                warnings,
                proceed: () => publish(content, true),
                keepMarks: () => publish(content, true, true),
            };
        await load();
    }

    async function upload(): Promise<void> {
        const file = chooser.files?.[0];
        chooser.value = ""; // so that the same file can be chosen again
        reset();
        if (!file) return;
        const { content, leftOut } = await view.readUpload(file);
        const proceed = () => publish(content, false);
        if (leftOut.length > 0) pending = { warnings: [leftOutOfCourse(leftOut)], proceed };
        else await proceed();
    }

    async function remove(id: string): Promise<void> {
        await view.client.call("board/remove-course", { id });
        reset();
        await load();
    }
</script>

<Modal title="Courses" {onclose}>
    <div class="form">
        <p class="form-note">
            Choose a zip of a course's folder, or a .drydock file, which has no hidden checks. Students get neither
            solutions nor hidden checks. A course with the same id is replaced, and progress in it is kept.
        </p>
        {#each courses as { id, title, lessons, hasHiddenChecks, publishedAt } (id)}
            <div class="form-row course" role="group" aria-label={title}>
                <div>
                    <b><bdi>{title}</bdi></b>
                    <p class="form-note">
                        {english("{count} {count, plural, one {lesson} other {lessons}}", { count: lessons })}
                        {#if hasHiddenChecks}· hidden checks{/if}
                        · {new Date(publishedAt).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" })}
                    </p>
                </div>
                <ConfirmButton
                    label="Remove"
                    warning="Its assignments are removed too. Students' work stays stored, and counts again if you publish it again."
                    confirm="Remove the course"
                    onconfirm={() => submission.run(() => remove(id))}
                />
            </div>
        {/each}
        <div class="form-row">
            <button
                class="button"
                class:primary={!pending}
                bind:this={chooseButton}
                onclick={() => submission.busy || chooser.click()}>Publish a course…</button
            >
            <input
                type="file"
                accept=".zip,.drydock"
                hidden
                bind:this={chooser}
                onchange={() => submission.run(upload)}
            />
        </div>
        {#if pending}
            {@const { warnings, proceed, keepMarks } = pending}
            <div class="warnings" role="alert">
                <p>This file is not published yet:</p>
                <ul>
                    {#each warnings as warning, at (at)}<li>{warning}</li>{/each}
                </ul>
            </div>
            <div class="form-row">
                <button class="button primary" onclick={() => submission.run(proceed)}>Publish anyway</button>
                {#if keepMarks}
                    <button class="button" onclick={() => submission.run(keepMarks)}>Publish and keep the marks</button>
                {/if}
                <button class="button" onclick={reset}>Cancel</button>
            </div>
        {/if}
        <p role="status">{submission.busy ? "Sending…" : status}</p>
        <Problem text={submission.problem ?? loading.problem} />
    </div>
</Modal>

<style>
    .course {
        padding-bottom: 8px;
        border-bottom: 1px solid var(--line);
    }
    .course > div {
        flex: 1 1 10em;
        overflow-wrap: anywhere;
    }
    .warnings {
        padding: 8px 12px;
        border-radius: var(--radius);
        background: var(--warn-soft);
        overflow-wrap: anywhere;
    }
    ul {
        padding-left: 20px;
        list-style: disc;
    }
</style>
