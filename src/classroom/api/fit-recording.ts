import { encodeText } from "../../shared/bytes/bytes";
import type { Recording } from "../hand-in/recording";
import { LIMITS } from "./limits";

/** Bytes left for the rest of the request. */
const ENVELOPE = 1_024;

/** As much of the recording's start as one request holds. If that is not all of it, it is marked incomplete. */
export function fitRecording(recording: Recording): Recording {
    let bytes = ENVELOPE;
    const end = recording.events.findIndex(
        event => (bytes += encodeText(JSON.stringify(event)).byteLength + 1) > LIMITS.saveBytes,
    );
    return end < 0 ? recording : { ...recording, events: recording.events.slice(0, end), incomplete: true };
}
