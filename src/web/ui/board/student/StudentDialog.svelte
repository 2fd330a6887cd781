<script lang="ts">
    import { untrack } from "svelte";
    import type { Board } from "../../../../classroom/api/feed";
    import type { BoardStudent } from "../../../../classroom/api/model";
    import { pointsWords } from "../../common/score-words";
    import Modal from "../../forms/Modal.svelte";
    import Tabs from "../../forms/Tabs.svelte";
    import { getBoardView } from "../board-view.svelte";
    import LessonSelect from "../LessonSelect.svelte";
    import { flaggedSteps } from "../model/copies";
    import { activeLessons } from "../model/grid";
    import { placeWords } from "../model/words";
    import { hasUnverified } from "../model/unverified";
    import Account from "./Account.svelte";
    import CopyReview from "./CopyReview.svelte";
    import Extension from "./Extension.svelte";
    import MarkHistory from "./MarkHistory.svelte";
    import SavedWork from "./SavedWork.svelte";
    import StepResultRow from "./StepResultRow.svelte";
    import UnverifiedReview from "./UnverifiedReview.svelte";

    interface Props {
        board: Board;
        student: BoardStudent;
        firstLesson: string | undefined;
        firstStep: string | undefined;
        onclose: () => void;
    }
    let { board, student, firstLesson, firstStep, onclose }: Props = $props();
    const view = getBoardView();
    const { online, place } = $derived(student.presence);
    let lessonId = $state(
        untrack(() =>
            [firstLesson, place?.lesson, activeLessons(board)[0]?.id].find(id =>
                board.lessons.some(one => one.id === id),
            ),
        ),
    );
    const lesson = $derived(board.lessons.find(({ id }) => id === lessonId) ?? board.lessons[0]!);
    const result = $derived(board.results.find(one => one.student === student.id && one.lesson === lesson.id));
    const tabs = $derived([
        ["steps", lesson.project ? "Items" : "Steps"],
        ["mark", "Mark"],
        ["transcript", "Transcript"],
        ["files", "Files"],
        ["account", "Account"],
    ] as const);
    let tab = $state<(typeof tabs)[number][0]>("steps");
</script>

<Modal title={student.name} wide {onclose}>
    <div class="form">
        <div class="form-row">
            <LessonSelect lessons={board.lessons} value={lesson.id} onchange={id => (lessonId = id)} />
            {#if result?.held}<b>Mark held</b>
            {:else if result && result.possible > 0}<b
                    >{pointsWords(result.earned, result.possible)}{hasUnverified(result) ? ", not verified" : ""}</b
                >{/if}
            <span class="form-note"
                >{online
                    ? `Online · ${placeWords(board, place?.lesson ?? null, place?.step ?? null)}`
                    : "Offline"}</span
            >
            <button class="button" onclick={() => (view.dialog = { kind: "help", student: student.id })}
                >Message or watch</button
            >
        </div>
        {#key lesson.id}<Extension settings={board.settings} {student} lesson={lesson.id} />{/key}
        {#if result && flaggedSteps(result).length > 0}
            {#key lesson.id}<CopyReview {board} {lesson} {result} />{/key}
        {/if}
        {#if result}{#key lesson.id}<UnverifiedReview {board} {result} />{/key}{/if}
        <div class="parts">
            <Tabs
                label="About the student"
                tabs={tabs.filter(([id]) => view.isInstructor || id !== "account")}
                bind:chosen={tab}
            >
                {#key lesson.id}
                    {#if tab === "steps"}
                        <ol class="plain-list">
                            {#each lesson.steps as step (step.id)}
                                <StepResultRow {student} {lesson} {step} {result} isFirst={step.id === firstStep} />
                            {/each}
                        </ol>
                    {:else if tab === "mark"}<MarkHistory student={student.id} {lesson} {result} />
                    {:else if tab === "account"}<Account {student} {onclose} />
                    {:else}<SavedWork student={student.id} {lesson} part={tab} />{/if}
                {/key}
            </Tabs>
        </div>
    </div>
</Modal>

<style>
    .parts {
        min-height: 60dvh;
    }
    ol {
        display: grid;
        gap: 6px;
    }
</style>
