<script lang="ts">
    import Problem from "../../forms/Problem.svelte";
    import { Submission } from "../../forms/submission.svelte";

    let { oncreate }: { oncreate: (title: string, summary: string) => Promise<void> } = $props();
    const submission = new Submission();
    let title = $state("");
    let summary = $state("");
</script>

<form class="form" onsubmit={submission.submit(() => oncreate(title.trim(), summary.trim()))}>
    <label class="form-field"
        >Course title<input
            class="form-input"
            data-first
            required
            pattern=".*\S.*"
            maxlength="200"
            bind:value={title}
        /></label
    >
    <label class="form-field"
        >Summary<input class="form-input" required pattern=".*\S.*" maxlength="300" bind:value={summary} /></label
    >
    <p class="form-note">Next, you pick Drydock's lessons, and put them in your own order. You can add your own too.</p>
    <Problem text={submission.problem} />
    <div><button class="button primary" disabled={submission.busy}>Create</button></div>
</form>
