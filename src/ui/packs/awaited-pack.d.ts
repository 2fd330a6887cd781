/** A pack that the open lesson or a command waits for while the server builds it. */
export interface AwaitedPack {
    name: string;
    summary: string;
    /** The build's current step. */
    progress: string;
}
