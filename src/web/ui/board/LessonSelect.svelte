<script lang="ts">
    import type { BoardLesson } from "../../../classroom/api/model";
    import { proposing } from "./proposing";

    interface Props {
        lessons: readonly BoardLesson[];
        value: string;
        /** The option with the value "". */
        none?: string;
        onchange: (id: string) => void;
    }
    let { lessons, value, none, onchange }: Props = $props();
    const groupOf = ({ course, part }: BoardLesson) =>
        lessons.some(other => other.course !== course) ? `${course}: ${part}` : part;
    const groups = $derived([...new Set(lessons.map(groupOf))]);
</script>

<select class="form-input" aria-label="Lesson" {value} onchange={proposing(() => value, onchange)}>
    {#if none}<option value="">{none}</option>{/if}
    {#each groups as group (group)}
        <optgroup label={group}>
            {#each lessons.filter(lesson => groupOf(lesson) === group) as { id, title } (id)}
                <option value={id}>{title}</option>
            {/each}
        </optgroup>
    {/each}
</select>
