<script lang="ts">
    import { untrack } from "svelte";
    import type { Board } from "../../../../classroom/api/feed";
    import Modal from "../../forms/Modal.svelte";
    import Tabs from "../../forms/Tabs.svelte";
    import RosterTeams from "./RosterTeams.svelte";
    import Sections from "./Sections.svelte";
    import Staff from "./Staff.svelte";

    let { board, onclose }: { board: Board; onclose: () => void } = $props();
    const tabs = [
        ["sections", "Sections"],
        ["teams", "Teams"],
        ["staff", "Staff"],
    ] as const;
    let tab = $state<(typeof tabs)[number][0]>(untrack(() => (board.settings.undecidedTeams ? "teams" : "sections")));
</script>

<Modal title="People" {onclose}>
    <Tabs label="People" {tabs} bind:chosen={tab}>
        {#if tab === "sections"}<Sections kind="section" students={board.students} />
        {:else if tab === "teams"}
            <div class="form">
                <RosterTeams undecided={board.settings.undecidedTeams ?? 0} />
                <Sections kind="team" students={board.students} />
            </div>
        {:else}<Staff settings={board.settings} />{/if}
    </Tabs>
</Modal>
