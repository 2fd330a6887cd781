<!-- Tells a screen reader, once each, that a terminal's command is taking long and that it has ended. -->
<script lang="ts">
    import { untrack } from "svelte";
    import { msg, type Message } from "../../../shared/i18n/message";
    import { translate } from "../../../shared/i18n/translate";
    import { waitsForInput } from "../terminal/held-by";
    import type { TerminalTab } from "../terminal/terminal-tab.svelte";
    import LiveStatus from "./LiveStatus.svelte";

    const LONG_MILLISECONDS = 10_000;

    let { tab, isActive }: { tab: TerminalTab; isActive: boolean } = $props();
    /** An object, so that the same words count as new. */
    let message = $state.raw({ text: "" });
    let announced = untrack(() => tab.lastExit);

    function say(words: Message): void {
        message = { text: untrack(() => (isActive ? translate(words) : `${tab.title}: ${translate(words)}`)) };
    }

    $effect(() => {
        const { holder, lastExit } = tab;
        if (lastExit && lastExit !== announced)
            say(
                lastExit.code === 0
                    ? msg("Command finished.")
                    : msg("Command exited with status {code}.", { code: lastExit.code }),
            );
        else message = { text: "" };
        announced = lastExit;
        if (holder === undefined || waitsForInput(holder)) return undefined;
        const timer = setTimeout(() => say(msg("The command is still running.")), LONG_MILLISECONDS);
        return () => clearTimeout(timer);
    });
</script>

<LiveStatus text={message.text} />
