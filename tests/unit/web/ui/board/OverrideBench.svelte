<script lang="ts">
    import { untrack, type ComponentProps } from "svelte";
    import { setBoardView, type BoardView } from "../../../../../src/web/ui/board/board-view.svelte";
    import OverrideForm from "../../../../../src/web/ui/board/student/OverrideForm.svelte";

    let { view, ...props }: { view: BoardView } & ComponentProps<typeof OverrideForm> = $props();
    setBoardView(untrack(() => view));
</script>

<OverrideForm {...props} />
