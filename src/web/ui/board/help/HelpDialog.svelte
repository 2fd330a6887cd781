<!-- A student's conversation, beside their terminal if they agree. Closing it ends the watching. -->
<script lang="ts">
    import { untrack } from "svelte";
    import type { Board } from "../../../../classroom/api/feed";
    import type { Message } from "../../../../classroom/api/messages";
    import type { BoardStudent } from "../../../../classroom/api/model";
    import MessageForm from "../../class/messages/MessageForm.svelte";
    import MessageList from "../../class/messages/MessageList.svelte";
    import type { Settings } from "../../common/settings.svelte";
    import Modal from "../../forms/Modal.svelte";
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";
    import { getBoardView } from "../board-view.svelte";
    import { placeWords } from "../model/words";
    import HandActions from "./HandActions.svelte";
    import WatchPanel from "./WatchPanel.svelte";

    interface Props {
        board: Board;
        student: BoardStudent;
        /** The id of the report that is being answered. */
        report: string | undefined;
        settings: Settings;
        onclose: () => void;
    }
    let { board, student, report, settings, onclose }: Props = $props();
    const view = getBoardView();
    const { id, name, hand } = $derived(student);
    const { online, place } = $derived(student.presence);
    const reported = $derived(board.reports.find(one => one.id === report));
    const latest = $derived(view.connection.kind === "live" ? (student.messages?.latest ?? 0) : undefined);
    const isClaimed = $derived(hand?.claim !== undefined && !view.isOwn(hand.claim));
    let loading = $state.raw<Submission>();
    let messages = $state.raw<Message[]>([]);

    $effect(() => {
        if (latest === undefined) return;
        const superseded = new AbortController();
        untrack(() => void (loading = new Submission()).run(() => load(superseded.signal)));
        return () => superseded.abort();
    });

    async function load(signal: AbortSignal): Promise<void> {
        ({ messages } = await view.client.call("board/messages", { student: id }, signal));
        const unread = messages.findLast(({ staff, isRead }) => staff === null && !isRead);
        if (unread) await view.client.call("board/read-messages", { student: id, message: unread.id });
    }
</script>

<Modal title="Help {name}" wide {onclose}>
    <div class="columns">
        <div class="form">
            <p class="form-note">
                {online
                    ? `Online · ${placeWords(board, place?.lesson ?? null, place?.step ?? null)}`
                    : "Offline. They get your reply when they return."}
            </p>
            {#if reported}
                <div class="question">
                    <b>Reported check · {placeWords(board, reported.lesson, reported.step)}</b>
                    <p class="typed">{reported.message}</p>
                </div>
            {/if}
            {#if hand}
                <div class="question">
                    <b>Raised hand</b>
                    {#if hand.message}<p class="typed">{hand.message}</p>{/if}
                    <HandActions student={id} {name} {hand} />
                </div>
            {/if}
            <MessageList
                label="Messages"
                messages={messages.map(({ id, staff, ...rest }) => ({
                    ...rest,
                    key: String(id),
                    author: staff ?? name,
                    isOwn: staff !== null,
                }))}
            />
            <Problem text={loading?.problem} />
            <MessageForm
                label="Your reply"
                context={isClaimed}
                bind:text={() => view.drafts[id] ?? "", text => (view.drafts[id] = text)}
                send={reply => view.client.call("board/reply", { student: id, report, ...reply })}
            />
        </div>
        <WatchPanel student={id} {name} {online} {isClaimed} {settings} />
    </div>
</Modal>

<style>
    .columns {
        display: grid;
        grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
        align-items: start;
        gap: 18px;
    }
    @media (max-width: 899px) {
        .columns {
            grid-template-columns: minmax(0, 1fr);
        }
    }
    .question {
        display: grid;
        gap: 5px;
        padding: 8px 10px;
        border-radius: var(--radius-l);
        background: var(--warn-soft);
    }
</style>
