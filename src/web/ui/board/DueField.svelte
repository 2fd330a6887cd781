<!-- A time in this computer's time zone; null while the field is empty. -->
<script lang="ts">
    let {
        label,
        value = $bindable(),
        required = false,
    }: { label: string; value: number | null; required?: boolean } = $props();
    let field: HTMLInputElement;
    const read = (): number | null => (field.value === "" ? null : new Date(field.value).getTime());

    // not bound: setting the field while a date is half typed would clear it
    $effect(() => {
        if (Object.is(value, read())) return;
        field.value =
            value === null
                ? ""
                : new Date(value - new Date(value).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
    });

    export function focus(): void {
        field.focus();
    }
</script>

<label class="form-field">
    {label}
    <input
        class="form-input"
        type="datetime-local"
        min="2000-01-01T00:00"
        max="2999-12-31T23:59"
        {required}
        bind:this={field}
        oninput={() => (value = read())}
    />
</label>
