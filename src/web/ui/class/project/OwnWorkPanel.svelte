<!-- What the class server has of a lesson that staff mark. -->
<script lang="ts">
    import { untrack } from "svelte";
    import { textOf } from "../../../../shared/errors";
    import { msg, sentences, type Translatable } from "../../../../shared/i18n/message";
    import type { OwnWork } from "../../../../classroom/api/projects";
    import Later from "../../common/Later.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { getClassView } from "../class-view.svelte";

    let { lesson }: { lesson: string } = $props();
    const view = getClassView();
    let work = $state.raw<OwnWork>();
    let problem = $state.raw<Translatable>();
    const updatedAt = $derived(view.member?.view?.now);

    async function load(id: string): Promise<void> {
        try {
            const loaded = await view.classroom.ownWork(id);
            if (id === lesson && JSON.stringify(loaded) !== JSON.stringify(work)) work = loaded;
            problem = undefined;
        } catch (thrown) {
            problem = sentences(msg("Your submission and feedback could not be loaded."), textOf(thrown));
        }
    }

    // each response to the page's presence is a reason to look again
    $effect(() => {
        const id = lesson;
        if (updatedAt !== undefined) void untrack(() => load(id));
    });
</script>

{#if view.member}
    <Problem text={problem} />
    {#if work?.feedback}<Later load={() => import("./FeedbackCard.svelte")} props={{ feedback: work.feedback }} />{/if}
    {#if work?.repository}<Later
            load={() => import("./Repository.svelte")}
            props={{ lesson, repository: work.repository }}
        />{/if}
{/if}
