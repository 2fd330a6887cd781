<script lang="ts">
    import { DropdownMenu } from "bits-ui";
    import { MediaQuery } from "svelte/reactivity";
    import ChevronDown from "@lucide/svelte/icons/chevron-down";
    import Download from "@lucide/svelte/icons/download";
    import FileText from "@lucide/svelte/icons/file-text";
    import Printer from "@lucide/svelte/icons/printer";
    import { t } from "../../../shared/i18n/translate";
    import { isExamLesson } from "../../../course/format/lesson-address";
    import { getWorkbench } from "../context";
    import { HandInView, lessonSubject } from "../hand-in/hand-in-view.svelte";
    import HandInDialog from "../hand-in/HandInDialog.svelte";
    import { markOf } from "../lesson/lesson-view.svelte";
    import StepMark from "../lesson/StepMark.svelte";

    /** How far the student is; opens to an overview of the steps, and to what can be done with the whole lesson. */
    const workbench = getWorkbench();
    const view = $derived(workbench.lesson);
    const steps = $derived(view.lesson.steps);
    const handIns = workbench.startPage?.list.handIns;
    const handIn = handIns && new HandInView(handIns);
    /** On a phone, the lesson's title needs the room. */
    const narrow = new MediaQuery("(max-width: 479px)");
    const position = $derived({ number: view.currentIndex + 1, count: steps.length });
    const fraction = $derived(`${position.number}/${position.count}`);
    const label = $derived(
        t("Step {number} of {count}, {passed} passed: all steps", { ...position, passed: view.passed }),
    );
    /** The menu gives the focus back to its button, unless it has led to a step. */
    let led = false;
</script>

<DropdownMenu.Root>
    <!-- voice control needs the visible text in the name -->
    <DropdownMenu.Trigger
        class="menu-trigger steps-trigger"
        aria-label={narrow.current ? `${fraction}, ${label}` : label}
    >
        <span class="count">{narrow.current ? fraction : t("Step {number} of {count}", position)}</span>
        <span class="segments" aria-hidden="true">
            {#each steps as step (step.id)}
                <span class={markOf(view.step(step.id))} class:current={view.current?.id === step.id}></span>
            {/each}
        </span>
        <ChevronDown size={15} aria-hidden="true" />
    </DropdownMenu.Trigger>
    <DropdownMenu.Portal>
        <DropdownMenu.Content
            class="menu"
            preventScroll={false}
            align="end"
            sideOffset={6}
            collisionPadding={12}
            onCloseAutoFocus={event => {
                if (led) event.preventDefault();
                led = false;
            }}
        >
            <DropdownMenu.Group>
                <DropdownMenu.GroupHeading class="menu-title">{t("Steps of this lesson")}</DropdownMenu.GroupHeading>
                {#each steps as step, index (step.id)}
                    {@const current = view.current?.id === step.id}
                    <DropdownMenu.Item
                        class="menu-item"
                        aria-current={current ? "step" : undefined}
                        onSelect={() => {
                            led = true;
                            workbench.panes.show("lesson");
                            workbench.openStep(step.id);
                        }}
                    >
                        <StepMark mark={markOf(view.step(step.id))} {current} />
                        <span lang={view.lesson.language}>{index + 1}. {step.title}<small>{step.goal}</small></span>
                    </DropdownMenu.Item>
                {/each}
            </DropdownMenu.Group>
            <DropdownMenu.Separator class="menu-line" />
            <DropdownMenu.Item
                class="menu-item"
                onSelect={() => {
                    led = true;
                    void workbench.transcript.open();
                }}
            >
                <FileText size={18} /><span
                    >{t("Transcript")}<small>{t("Your commands, answers and checks, ready to share")}</small></span
                >
            </DropdownMenu.Item>
            {#if handIn && !isExamLesson(view.lesson.id) && !view.lesson.drill}
                <DropdownMenu.Item
                    class="menu-item"
                    onSelect={() => {
                        led = true;
                        void handIn.open(lessonSubject(view.lesson));
                    }}
                >
                    <Download size={18} /><span
                        >{t("Hand in")}<small>{t("Save your work as a file for your instructor")}</small></span
                    >
                </DropdownMenu.Item>
            {/if}
            <DropdownMenu.Item class="menu-item" onSelect={() => setTimeout(() => print())}>
                <Printer size={18} /><span>{t("Print the lesson")}<small>{t("Its text and figures")}</small></span>
            </DropdownMenu.Item>
        </DropdownMenu.Content>
    </DropdownMenu.Portal>
</DropdownMenu.Root>
{#if handIn}<HandInDialog view={handIn} />{/if}

<style>
    :global(.steps-trigger) {
        gap: 9px;
        font-size: var(--text-s);
        white-space: nowrap;
        font-variant-numeric: tabular-nums;
    }
    .segments {
        display: flex;
        gap: 3px;
    }
    .segments span {
        width: 22px;
        height: 6px;
        border-radius: 3px;
        background: var(--line-strong);
    }
    .segments .current {
        background: var(--paper);
        box-shadow: inset 0 0 0 1.5px var(--accent);
    }
    .segments .failed {
        background: var(--fail-soft);
        box-shadow: inset 0 0 0 1.5px var(--fail);
    }
    .segments .passed {
        background: var(--pass);
        box-shadow: none;
    }
    .segments .passed.current {
        box-shadow:
            0 0 0 1.5px var(--chrome),
            0 0 0 3px var(--accent);
    }
    @media (max-width: 799px) {
        .segments {
            display: none;
        }
        :global(.menu-trigger.steps-trigger) {
            gap: 3px;
            padding: 0 4px;
        }
    }
</style>
