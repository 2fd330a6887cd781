<!-- A URL to copy into the LMS. -->
<script lang="ts">
    let { label, url }: { label: string; url: string } = $props();
</script>

<label class="form-field">
    {label}
    <input class="form-input" readonly value={url} onfocus={event => event.currentTarget.select()} />
</label>
