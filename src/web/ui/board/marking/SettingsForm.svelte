<!-- A project's policies. A lesson with written answers has only a period for regrade requests. -->
<script lang="ts">
    import type { ProjectSettings } from "../../../../classroom/api/projects";
    import type { NumericSetting } from "./draft";
    import type { MarkingView } from "./marking-view.svelte";
    import { saveSettings } from "./save-draft";

    interface Props {
        marking: MarkingView;
        settings: ProjectSettings;
        onsubmitted: (isSaved: boolean) => void;
    }
    let { marking, settings, onsubmitted }: Props = $props();
    const { lesson, draft } = $derived(marking);

    async function save(event: SubmitEvent): Promise<void> {
        event.preventDefault();
        onsubmitted(await marking.savePart(saveSettings));
    }
</script>

{#snippet field(name: NumericSetting, before: string, after: string, placeholder?: string)}
    <label class="form-choice"
        >{before}
        <input
            class="form-input"
            inputmode="decimal"
            {placeholder}
            bind:value={
                () => draft.settings[name] ?? String(settings[name] ?? ""), text => (draft.settings[name] = text)
            }
        />
        {after}</label
    >
{/snippet}

<form class="form" onsubmit={save}>
    {#if lesson.project}
        <div class="form-row">
            {@render field("latePercent", "Each late day costs", "%")}
            <span class="form-note">Released marks keep their late percentage.</span>
        </div>
        <div class="form-row">
            {@render field("lateDayBudget", "Each student has", "free late days for all projects,")}
            {@render field("mostLateDays", "and can spend", "on this one", "all")}
        </div>
    {/if}
    {@render field("regradeDays", "Regrade requests are open for", "days after the release")}
    <div class="form-row">
        {#if lesson.project}<label class="form-choice"
                ><input
                    type="checkbox"
                    bind:checked={
                        () => draft.settings.isIndividual ?? settings.isIndividual,
                        checked => (draft.settings.isIndividual = checked)
                    }
                />Without teams</label
            >{/if}
        <button class="button">Save the settings</button>
    </div>
</form>

<style>
    .form {
        gap: 8px;
    }
    .form-choice {
        flex-wrap: wrap;
        align-items: center;
    }
    [inputmode] {
        width: 4.5em;
    }
</style>
