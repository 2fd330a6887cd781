<!-- On every page: warns of the deadline, sends the last changes before it, and leaves the challenge after it. -->
<script lang="ts">
    import { onMount, untrack } from "svelte";
    import { t } from "../../../../shared/i18n/translate";
    import { phaseOf } from "../../../../classroom/api/exams/model";
    import { courseOf } from "../../../../course/format/lesson-address";
    import { addressOfExam, addressOfPage, parseAddress } from "../../routes/address";
    import { getClassView } from "../class-view.svelte";

    /** Milliseconds before the deadline. */
    const LAST_SEND = 3_000;

    const view = getClassView();
    const { exams } = view;
    onMount(() => exams.follow(view.classroom));
    let hash = $state(location.hash);

    const leaveFor = $derived.by(() => {
        const lesson = parseAddress(hash)?.lesson;
        const shown = exams.all.find(exam => exam.lessons.some(({ id }) => id === lesson));
        if (shown) return phaseOf(shown, exams.now) === "running" ? undefined : shown.id;
        // an exam's course has no page of its own
        const isCourse = exams.running?.lessons.some(({ id }) => hash === addressOfPage("course", courseOf(id)));
        return isCourse ? exams.running?.id : undefined;
    });
    $effect(() => {
        if (leaveFor !== undefined) location.replace(addressOfExam(leaveFor));
    });

    // also when an exam resumes with extra time: the server has refused what was sent meanwhile
    const occasion = $derived(exams.running && `${exams.running.id} ${exams.left < LAST_SEND}`);
    $effect(() => {
        if (occasion === undefined) return;
        untrack(() => view.member?.exams.send())?.catch((thrown: unknown) =>
            console.warn("Not all work in the exam could be sent.", thrown),
        );
    });

    const warning = $derived([1, 5, 15].find(minutes => exams.left < minutes * 60_000));
</script>

<svelte:window onhashchange={() => (hash = location.hash)} />

{#if exams.running}
    <span class="visually-hidden" role="status"
        >{warning
            ? t("Less than {minutes, plural, one {# minute} other {# minutes}} left in the exam.", { minutes: warning })
            : ""}</span
    >
{/if}
