<script lang="ts">
    import { onMount } from "svelte";

    let { label, value = $bindable() }: { label: string; value: string } = $props();
    let input: HTMLInputElement;
    onMount(() => {
        // the arrow keys must go on working in the tabs above
        if (value === "" && document.activeElement?.role !== "tab") input.focus();
    });
</script>

<label class="form-field">
    {label}
    <!-- no autocomplete: the next student at this computer would be offered the code -->
    <input
        class="form-input code"
        required
        maxlength="64"
        autocomplete="off"
        autocapitalize="characters"
        spellcheck="false"
        bind:this={input}
        bind:value
    />
</label>
