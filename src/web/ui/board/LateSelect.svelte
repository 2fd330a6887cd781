<script lang="ts">
    import type { ParsedRequest } from "../../../classroom/api/routes";

    let { late = $bindable() }: { late: ParsedRequest<"board/gradebook">["late"] } = $props();
</script>

<label class="form-field">
    Steps passed after the due date
    <select class="form-input" bind:value={late}>
        <option value="count">Count them</option>
        <option value="drop-late">No points, unless the server was down</option>
        <option value="drop-received-late">No points, even if the server was down</option>
    </select>
</label>
