<script lang="ts">
    import { copyText } from "../common/clipboard";
    import Problem from "../forms/Problem.svelte";
    import { Submission } from "../forms/submission.svelte";
    import BigCode from "./BigCode.svelte";
    import { getClassView } from "./class-view.svelte";
    import type { Membership } from "./classroom";

    let { member }: { member: Membership } = $props();
    const view = getClassView();
    const submission = new Submission();
    let copied = $state(false);

    async function copy(): Promise<void> {
        await copyText(member.personalCode);
        copied = true;
    }

    function confirm(): void {
        view.classroom.confirmCode();
        view.close();
    }
</script>

<div class="form">
    <p>You have joined as <b><bdi>{member.name}</bdi></b>.</p>
    <BigCode code={member.personalCode} label="Your personal code" />
    <p>
        Write it down or take a photo. You need it to continue on another computer, at a new address, or after signing
        out. Keep it to yourself: whoever has it can work under your name.
    </p>
    <Problem text={submission.problem} />
    <div class="form-row">
        <button class="button primary" onclick={() => submission.run(confirm)}>I have written it down</button>
        <button class="button" onclick={() => submission.run(copy)}>{copied ? "Copied" : "Copy"}</button>
    </div>
</div>
