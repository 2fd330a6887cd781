<script lang="ts">
    import { onMount } from "svelte";
    import type { Board } from "../../../../classroom/api/feed";
    import type { Announcement } from "../../../../classroom/api/messages";
    import MessageForm from "../../class/messages/MessageForm.svelte";
    import MessageList from "../../class/messages/MessageList.svelte";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import ConfirmButton from "../ConfirmButton.svelte";

    let { board, onclose }: { board: Board; onclose: () => void } = $props();
    const view = getBoardView();
    const submission = new Submission();
    const ownSections = $derived(board.settings.viewer?.sections ?? []);
    const isRestricted = $derived(ownSections.length > 0);
    /** "" for the whole class. */
    let chosen = $state(view.section);
    const section = $derived(chosen || (isRestricted ? ownSections[0]! : ""));
    let announcements = $state.raw<Announcement[]>([]);

    async function load(): Promise<void> {
        ({ announcements } = await view.client.call("board/announcements", {}));
    }
    onMount(() => void submission.run(load));

    async function announce(draft: { token: string; text: string }): Promise<void> {
        await view.client.call("board/announce", { section: section || null, ...draft });
        void submission.run(load);
    }

    const remove = (id: number) =>
        submission.run(() => view.client.call("board/remove-announcement", { id }).then(load));
</script>

<Modal title="Announcements" {onclose}>
    <div class="form">
        {#if view.projector}<p class="form-note">Earlier announcements are hidden in projector mode.</p>
        {:else}
            <MessageList
                label="Announcements"
                messages={announcements.map(one => ({
                    ...one,
                    key: String(one.id),
                    author: one.staff,
                    note: `to ${one.section ?? "the class"}`,
                    isOwn: false,
                }))}
            >
                {#snippet actions({ id, section })}
                    {#if !isRestricted || section !== null}
                        <ConfirmButton
                            label="Remove"
                            warning="Students will no longer see it."
                            confirm="Remove the announcement"
                            onconfirm={() => remove(id)}
                        />
                    {/if}
                {/snippet}
            </MessageList>
        {/if}
        <Problem text={submission.problem} />
        <MessageForm
            label="New announcement"
            button="Announce"
            send={announce}
            bind:text={() => view.drafts.announcement ?? "", text => (view.drafts.announcement = text)}
        >
            <select
                class="form-input"
                aria-label="Recipients"
                value={section}
                onchange={event => (chosen = event.currentTarget.value)}
            >
                {#if !isRestricted}<option value="">The whole class</option>{/if}
                {#each isRestricted ? ownSections : view.sections as name (name)}
                    <option value={name}>{name}</option>
                {/each}
            </select>
        </MessageForm>
        <p class="form-note">During an exam, it also reaches students who have not started yet.</p>
    </div>
</Modal>
