/**
 * What a terminal received, as text to read: without colours and other control sequences, and of a line that was
 * written over with carriage returns only what stayed.
 */
export function plainText(received: string): string {
    return received
        .replace(/\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)/g, "")
        .replace(/\x1b\[[0-9;?]*[ -/]*[@-~]/g, "")
        .replace(/\x1b[@-Z\\-_=>78]/g, "")
        .replace(/\r+\n/g, "\n")
        .split("\n")
        .map(line => line.slice(line.lastIndexOf("\r") + 1))
        .join("\n")
        .replace(/[^\P{Cc}\n\t]/gu, "");
}
