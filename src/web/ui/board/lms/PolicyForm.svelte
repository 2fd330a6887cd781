<!-- Saved by a button: an arrow key must not change a whole class's marks in the LMS. -->
<script lang="ts">
    import { untrack } from "svelte";
    import type { GradePolicy } from "../../../../classroom/api/lti";
    import LateSelect from "../LateSelect.svelte";

    interface Props {
        policy: GradePolicy;
        canVerify: boolean;
        onsave: (policy: GradePolicy) => unknown;
    }
    let { policy, canVerify, onsave }: Props = $props();
    let verifiedOnly = $state(untrack(() => policy.verifiedOnly));
    let late = $state(untrack(() => policy.late));
    const isSaved = $derived(verifiedOnly === policy.verifiedOnly && late === policy.late);
</script>

<fieldset>
    <legend>Marks to send</legend>
    <label class="form-choice">
        <input type="radio" name="marks" value={false} bind:group={verifiedOnly} />Self-reported, as students work
    </label>
    <label class="form-choice">
        <input type="radio" name="marks" value={true} bind:group={verifiedOnly} />Only verified
    </label>
    {#if verifiedOnly}
        <p class="form-note">
            A mark is held until the server's replay or your override has decided each passed step. Only challenges are
            replayed, and only they count towards a part. Marks that were already sent stay in the LMS until then.
            {#if !canVerify}<b>This server replays nothing.</b>{/if}
        </p>
    {:else}
        <p class="form-note">
            A challenge's mark still waits for its replay or your decision, unless the server has <code
                >--no-verify</code
            >.
        </p>
    {/if}
</fieldset>
<LateSelect bind:late />
<div class="form-row">
    <button class="button" class:primary={!isSaved} onclick={() => onsave({ verifiedOnly, late })}>Save</button>
    <p class="form-note" role="status">{isSaved ? "These settings are in use." : "Not saved yet."}</p>
</div>
