import { locale, t } from "../../../shared/i18n/translate";

const MEGABYTE = 1_000_000;
const MEBIBYTE = 1024 * 1024;

const tenths = (value: number): string =>
    value.toLocaleString(locale(), { minimumFractionDigits: 1, maximumFractionDigits: 1, useGrouping: false });

/** Bytes received over the network: "12.4 MB". */
export const megabytes = (bytes: number): string => t("{megabytes} MB", { megabytes: tenths(bytes / MEGABYTE) });

/** Bytes of a file or body: "812 B", "1.4 kB", "12.4 MB", "4.1 GB". */
export function size(bytes: number): string {
    if (bytes < 1_000) return t("{bytes} B", { bytes });
    if (bytes < 999_950) return t("{kilobytes} kB", { kilobytes: tenths(bytes / 1_000) });
    return bytes < 999_950_000 ? megabytes(bytes) : t("{gigabytes} GB", { gigabytes: tenths(bytes / 1_000_000_000) });
}

/** "35 ms", "1.4 s", "2 min 5 s". */
export function lasting(milliseconds: number): string {
    if (milliseconds < 1_000) return t("{milliseconds} ms", { milliseconds: Math.round(milliseconds) });
    if (milliseconds < 59_950) return t("{seconds} s", { seconds: tenths(milliseconds / 1_000) });
    return t("{minutes} min {seconds} s", {
        minutes: Math.floor(milliseconds / 60_000),
        seconds: Math.floor((milliseconds % 60_000) / 1_000),
    });
}

/** How long something has been going on, counted up each second: "12 s", "3 min 5 s". */
export function elapsed(milliseconds: number): string {
    const seconds = Math.max(0, Math.floor(milliseconds / 1_000));
    return seconds < 60
        ? t("{seconds} s", { seconds })
        : t("{minutes} min {seconds} s", { minutes: Math.floor(seconds / 60), seconds: seconds % 60 });
}

/** "4:05" or "1:04:05". Rounded down: a student must not count on a second that is not there. */
export function countdown(milliseconds: number): string {
    const seconds = Math.max(0, Math.floor(milliseconds / 1_000));
    const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60];
    const padded = (value: number): string => String(value).padStart(2, "0");
    return `${hours > 0 ? `${hours}:${padded(minutes)}` : minutes}:${padded(seconds % 60)}`;
}

/** Bytes of guest memory, in the units its size is chosen in (512 MB means MiB). */
export const memory = (bytes: number): string => Math.round(bytes / MEBIBYTE).toString();

export const percent = (share: number): string =>
    t("{percent} %", { percent: Math.round(Math.min(1, Math.max(0, share)) * 100) });

/** "just now", "12 s ago", "3 min ago", "2 h ago". */
export function ago(milliseconds: number): string {
    const seconds = Math.max(0, Math.round(milliseconds / 1000));
    if (seconds < 2) return t("just now");
    if (seconds < 60) return t("{seconds} s ago", { seconds });
    if (seconds < 3600) return t("{minutes} min ago", { minutes: Math.floor(seconds / 60) });
    return t("{hours} h ago", { hours: Math.floor(seconds / 3600) });
}

/** Of a course: "45 minutes", "2 h", "6 h 20 min". */
export function duration(minutes: number): string {
    if (minutes < 60) return t("{minutes, plural, one {# minute} other {# minutes}}", { minutes });
    const [hours, rest] = [Math.floor(minutes / 60), minutes % 60];
    return rest === 0 ? t("{hours} h", { hours }) : t("{hours} h {minutes} min", { hours, minutes: rest });
}

/** In a list of lessons: "45 min", "1 h 30 min", "20 h". */
export const shortDuration = (minutes: number): string =>
    minutes < 60 ? t("{minutes} min", { minutes }) : duration(minutes);
