<script lang="ts">
    import type { ParsedRequest } from "../../../classroom/api/routes";

    let { late = $bindable() }: { late: ParsedRequest<"board/gradebook">["late"] } = $props();
</script>

<label class="form-field">
    Steps passed after the due date
    <select class="form-input" bind:value={late}>
        <option value="count">Count them</option>
        <option value="drop-late">No points, unless on time by the student's clock</option>
        <option value="drop-received-late">No points, by the server's clock alone</option>
    </select>
</label>
