<script lang="ts">
    interface Props {
        on: boolean;
        /** Id of the element that names it. */
        labelledby: string;
        /** Id of an element that says more. */
        describedby?: string;
        disabled?: boolean;
        onclick: () => void;
    }
    let { on, labelledby, describedby, disabled = false, onclick }: Props = $props();
</script>

<button role="switch" aria-checked={on} aria-labelledby={labelledby} aria-describedby={describedby} {disabled} {onclick}
    ><span></span></button
>

<style>
    button {
        position: relative;
        width: 34px;
        height: 20px;
        flex: none;
        padding: 0;
        border: 1px solid var(--ink-3);
        border-radius: 10px;
        background: var(--paper);
        cursor: pointer;
    }
    span {
        position: absolute;
        top: 3px;
        left: 3px;
        width: 12px;
        height: 12px;
        border-radius: 6px;
        background: var(--ink-3);
    }
    button[aria-checked="true"] {
        border-color: var(--accent);
        background: var(--accent);
    }
    button[aria-checked="true"] span {
        left: 17px;
        background: var(--on-accent);
    }
    button:focus-visible {
        border-radius: 10px;
    }
    button:disabled {
        cursor: default;
        opacity: 0.6;
    }
    @media (forced-colors: active) {
        span {
            background: ButtonText;
        }
        button[aria-checked="true"] span {
            background: Highlight;
        }
    }
</style>
