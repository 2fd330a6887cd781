<script lang="ts">
    import type { Board } from "../../../../classroom/api/feed";
    import Modal from "../../forms/Modal.svelte";
    import Tabs from "../../forms/Tabs.svelte";
    import Sections from "./Sections.svelte";
    import Staff from "./Staff.svelte";

    let { board, onclose }: { board: Board; onclose: () => void } = $props();
    const tabs = [
        ["sections", "Sections"],
        ["teams", "Teams"],
        ["staff", "Staff"],
    ] as const;
    let tab = $state<(typeof tabs)[number][0]>("sections");
</script>

<Modal title="People" {onclose}>
    <Tabs label="People" {tabs} bind:chosen={tab}>
        {#if tab === "sections"}<Sections kind="section" students={board.students} />{:else if tab === "teams"}<Sections
                kind="team"
                students={board.students}
            />{:else}<Staff settings={board.settings} />{/if}
    </Tabs>
</Modal>
