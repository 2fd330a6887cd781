import type { Readable } from "../../../shared/state/store";
import type { SandboxStatus } from "../../../machine/remote/remote-sandbox";

/** Where the machine runs, on a site that offers sandboxes. The methods report their own failures. */
export interface Placement {
    readonly onServer: boolean;
    readonly status: Readable<SandboxStatus>;
    /** The page is saving, and will then reload. */
    readonly leaving: Readable<boolean>;
    /** Asks, then moves to the other place and remembers it; or says why it cannot. */
    switch(): Promise<void>;
    /** Uses the VM, in this tab only. */
    fallBack(): Promise<void>;
    /** Connects to the sandbox again, also if another tab has it. */
    reattach(): Promise<void>;
    /** Postpones the idle limit. */
    stay(): void;
}
