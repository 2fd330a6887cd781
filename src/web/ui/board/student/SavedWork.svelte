<!-- A student's transcript or files in a lesson, as the server had them when this was opened or refreshed. -->
<script lang="ts">
    import { onMount } from "svelte";
    import type { BoardLesson } from "../../../../classroom/api/model";
    import type { ResponseOf } from "../../../../classroom/api/routes";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import FileViewer from "./FileViewer.svelte";
    import TranscriptList from "./TranscriptList.svelte";

    let { student, lesson, part }: { student: number; lesson: BoardLesson; part: "transcript" | "files" } = $props();
    const { client } = getBoardView();
    const loading = new Submission();
    let work = $state.raw<ResponseOf<"board/load">>();

    const load = () =>
        loading.run(async () => (work = await client.call("board/load", { student, lesson: lesson.id })));
    onMount(() => void load());
</script>

<div class="form">
    <div><button class="button" onclick={load}>Refresh</button></div>
    <Problem text={loading.problem} />
    {#if work && part === "transcript"}<TranscriptList
            entries={work.transcript}
            questions={work.questions ?? []}
            {lesson}
        />
    {:else if work}<FileViewer {student} lesson={lesson.id} files={work.files} />
    {:else if loading.busy}<p role="status">Loading…</p>{/if}
</div>
