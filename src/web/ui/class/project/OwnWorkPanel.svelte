<!-- What the class server has of a lesson that staff mark. -->
<script lang="ts">
    import { untrack } from "svelte";
    import { textOf } from "../../../../shared/errors";
    import { msg, sentences, type Translatable } from "../../../../shared/i18n/message";
    import Later from "../../common/Later.svelte";
    import { getWorkbench } from "../../context";
    import Problem from "../../forms/Problem.svelte";
    import { getClassView } from "../class-view.svelte";

    let { lesson }: { lesson: string } = $props();
    const [view, workbench] = [getClassView(), getWorkbench()];
    let problem = $state.raw<Translatable>();
    const work = $derived(view.ownWork(lesson));
    const updatedAt = $derived(view.member?.view?.now);

    async function load(id: string): Promise<void> {
        try {
            if ((await view.loadOwnWork(id)).feedback) view.news.dismiss(id);
            problem = undefined;
        } catch (thrown) {
            problem = sentences(msg("Your submission and feedback could not be loaded."), textOf(thrown));
        }
    }

    // Each response to the page's presence is a reason to look again, but only while the student is looking: fetching
    // feedback counts as having seen the hidden results.
    $effect(() => {
        const id = lesson;
        if (updatedAt !== undefined && !workbench.startShown && !document.hidden) void untrack(() => load(id));
    });
</script>

{#if view.member}
    <Problem text={problem} />
    {#if work?.feedback}<Later
            load={() => import("./FeedbackCard.svelte")}
            props={{ lesson, feedback: work.feedback, disputable: work.disputable }}
        />{/if}
    {#if work?.repository}<Later
            load={() => import("./Repository.svelte")}
            props={{ lesson, repository: work.repository }}
        />{/if}
{/if}
