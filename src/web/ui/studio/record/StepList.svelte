<script lang="ts">
    import CircleDot from "@lucide/svelte/icons/circle-dot";
    import Ellipsis from "@lucide/svelte/icons/ellipsis";
    import { DropdownMenu } from "bits-ui";
    import { english } from "../../../../shared/i18n/translate";
    import type { Step } from "../../../../course/format/lesson";
    import type { Recording } from "./recording.svelte";

    let { steps, recording }: { steps: readonly Step[]; recording: Recording } = $props();
    const disabled = $derived(recording.task.isBusy);
    const factsOf = ({ expect, accepts, wrong }: Step): string =>
        [
            english("{count} {count, plural, one {check} other {checks}}", { count: expect.length }),
            accepts &&
                english("{count} {count, plural, one {other right way} other {other right ways}}", {
                    count: accepts.length,
                }),
            wrong && english("{count} {count, plural, one {wrong way} other {wrong ways}}", { count: wrong.length }),
        ]
            .filter(Boolean)
            .join(" · ");
</script>

{#if steps.length === 0}
    <p>
        Press Record, do one step in the terminal and the editor, and stop. If students begin with files, record those
        first.
    </p>
{:else}
    <ol class="studio-list" aria-label="Steps">
        {#each steps as step, index (step.id)}
            <li class="studio-card">
                <div>
                    <h2>{index + 1}. {step.title}</h2>
                    <p class="form-note">{factsOf(step)}</p>
                </div>
                <DropdownMenu.Root>
                    <DropdownMenu.Trigger class="icon-button" aria-label="More for {step.title}" {disabled}
                        ><Ellipsis size={17} /></DropdownMenu.Trigger
                    >
                    <DropdownMenu.Portal>
                        <DropdownMenu.Content class="menu" align="end" preventScroll={false}>
                            <DropdownMenu.Item class="menu-item" onSelect={() => recording.start("right", step.id)}
                                >Record another right way</DropdownMenu.Item
                            >
                            <DropdownMenu.Item class="menu-item" onSelect={() => recording.start("wrong", step.id)}
                                >Record a wrong way</DropdownMenu.Item
                            >
                            <DropdownMenu.Item class="menu-item" onSelect={() => recording.start("step", step.id)}
                                >Record a step before this one</DropdownMenu.Item
                            >
                            <DropdownMenu.Separator class="menu-line" />
                            <DropdownMenu.Item class="menu-item" onSelect={() => recording.removeStep(index)}
                                >Remove the step</DropdownMenu.Item
                            >
                        </DropdownMenu.Content>
                    </DropdownMenu.Portal>
                </DropdownMenu.Root>
            </li>
        {/each}
    </ol>
{/if}
<div class="form-row">
    <button class="button primary" {disabled} onclick={() => recording.start("step")}
        ><CircleDot size={15} aria-hidden="true" />Record step {steps.length + 1}</button
    >
    <button class="button" {disabled} onclick={() => recording.start("setup")}>Record start files</button>
</div>

<style>
    li {
        grid-template-columns: minmax(0, 1fr) auto;
        align-items: center;
        padding: 8px 8px 8px 14px;
    }
</style>
