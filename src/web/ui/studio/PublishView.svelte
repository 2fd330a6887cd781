<script lang="ts">
    import Download from "@lucide/svelte/icons/download";
    import { lintPackage } from "../../../authoring/lint/lint-package";
    import { folderZip, packageFile, withoutEmptyLessons } from "../../../authoring/studio/drafts/export-course";
    import { LessonEdit } from "../../../authoring/studio/lessons/lesson-edit";
    import { inDraft } from "../../../authoring/studio/lessons/read-lesson";
    import { listedLessons } from "../../../course/format/remix/borrow";
    import { setInYaml } from "../../../course/format/yaml/edit-yaml";
    import { saveBlob } from "../common/save-file";
    import Problem from "../forms/Problem.svelte";
    import { Submission } from "../forms/submission.svelte";
    import ProblemList from "./ProblemList.svelte";
    import type { Studio } from "./studio.svelte";

    let { studio }: { studio: Studio } = $props();
    const { course, proof } = $derived(studio);
    const submission = new Submission();
    const { files, lessons, empty } = $derived(withoutEmptyLessons(course.files));
    const resolved = $derived(course.remix.resolve(files));
    const { publication, problems, blocking } = $derived(lintPackage(resolved, course.images));
    const hasLessons = $derived(lessons.length > 0 || listedLessons(resolved).length > 0);
    const shown = $derived(hasLessons && !course.remix.isLoading ? course.certain(problems).map(inDraft) : []);
    const canPack = $derived(course.about && hasLessons && course.certain(blocking).length === 0);
    const failed = $derived(lessons.filter(({ folder }) => proof.hasPassed(folder) === false));
    const unproved = $derived(lessons.filter(({ folder }) => proof.hasPassed(folder) === undefined));
    const titles = (some: readonly { title: string }[]): string => some.map(({ title }) => title).join(", ");
    const save = (file: File): void => saveBlob(file.name, file);

    async function withhold(box: HTMLInputElement): Promise<void> {
        await submission.run(() => {
            const edit = new LessonEdit(course.files, "");
            edit.change("course.yaml", text => setInYaml(text, ["withholdSolutions"], box.checked));
            return course.draft.edit(edit.edits);
        });
        box.checked = course.about?.withholdSolutions === true;
    }
</script>

<main class="studio-sheet">
    <h1>Publish {course.about?.title ?? "the course"}</h1>
    <Problem text={submission.problem ?? course.remix.failure} />
    <section class="studio-card">
        <h2>For students</h2>
        <p>
            One file, which students open on the start page of any Drydock site. It has no comments and no hidden
            checks.
        </p>
        <label class="form-choice"
            ><input
                type="checkbox"
                disabled={!course.about}
                checked={course.about?.withholdSolutions === true}
                onchange={({ currentTarget }) => withhold(currentTarget)}
            />Withhold the solutions</label
        >
        <p class="form-note">
            Students keep their progress in a new version, unless you raise a lesson's <code>version</code>.
        </p>
        {#if course.about?.exam}<p class="studio-note">
                This course is for exams. Keep the file from students: it is not encrypted.
            </p>{/if}
        {#each publication.revealed as { lesson, paths } (lesson)}
            <p class="studio-note">{lesson} starts from a withheld solution, so it publishes {paths.join(", ")}.</p>
        {/each}
        {#if empty.length > 0}<p class="studio-note">Left out, with no steps yet: {titles(empty)}.</p>{/if}
        {#if failed.length > 0}<p class="studio-note bad">
                The proof failed, so students may be unable to finish: {titles(failed)}. See why under Prove.
            </p>{/if}
        {#if course.remix.isRemix}<p class="form-note">
                The file holds copies of the lessons that you picked, as they are today. For later corrections and
                hidden checks, upload the folder's zip to your class instead.
            </p>{/if}
        {#if !hasLessons}<p class="studio-note bad">
                {course.remix.isRemix ? "Add a lesson under Remix first." : "Record at least one step first."}
            </p>
        {:else if course.remix.isLoading}<p class="studio-note">Loading the lessons…</p>
        {:else if !course.about}<p class="studio-note bad">This needs a course.yaml without mistakes.</p>
        {:else if !canPack}<p class="studio-note bad">Correct the problems below first.</p>
        {:else if unproved.length > 0}<p class="studio-note">
                Not proved in this visit, or changed since: {titles(unproved)}.
            </p>{/if}
        <div>
            <button
                class="button primary"
                disabled={!canPack}
                onclick={() => submission.run(async () => save(await packageFile(course.files, publication)))}
                ><Download size={15} aria-hidden="true" />Download the .drydock file</button
            >
        </div>
    </section>
    <section class="studio-card">
        <h2>For you</h2>
        <p>
            The course's folder as a zip, with solutions, comments and hidden checks: for git, the command line, or the
            studio in another browser. To publish to a class, upload it under Courses on the class's board.
        </p>
        <div>
            <button class="button" onclick={() => submission.run(() => save(folderZip(course.files)))}
                ><Download size={15} aria-hidden="true" />Download the folder</button
            >
        </div>
    </section>
    {#if shown.length > 0}<ProblemList problems={shown} onshow={problem => studio.showProblem(problem)} />{/if}
</main>
