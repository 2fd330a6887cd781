<!-- One pane at a time: commands are typed where the list of calls is not shown. It is followed all the same. -->
<script lang="ts">
    import { getWorkbench } from "../../context";

    const { calls } = getWorkbench().lab.lab;
    $effect(() => calls.subscribe(() => undefined));
</script>
