<!-- A project has no hints, and much of its work is done outside the page, so only the results are shown. -->
<script lang="ts">
    import type { LessonStatistics } from "../../../../classroom/api/statistics";
    import Bar from "./Bar.svelte";
    import ScrollingTable from "./ScrollingTable.svelte";
    import { shareWords } from "./words";

    let { statistics }: { statistics: LessonStatistics } = $props();
</script>

<h3>Items</h3>
<ScrollingTable label="Items" columns={["Item", "Passed, of the students with a submission"]}>
    {#each statistics.steps as { id, title, passed, reached }, index (id)}
        <tr>
            <th scope="row">{index + 1}. {title}</th>
            <td>{shareWords(passed, reached)}<Bar value={passed} behind={reached} max={statistics.began} /></td>
        </tr>
    {/each}
</ScrollingTable>
<p class="form-note">An item that is not tested or marked yet, or is marked 0, has not passed.</p>
