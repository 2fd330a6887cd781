/** Estimated times in words, rounded so that they promise no more than they know. */

/** "about 4 minutes", "about 40 minutes", "about 1 h 30 min" */
export function aboutTime(seconds: number): string {
    const exact = Math.max(1, Math.round(seconds / 60));
    const minutes = exact <= 20 ? exact : Math.round(exact / 5) * 5;
    if (minutes < 60) return minutes === 1 ? "about a minute" : `about ${minutes} minutes`;
    return `about ${Math.floor(minutes / 60)} h${minutes % 60 === 0 ? "" : ` ${minutes % 60} min`}`;
}

export const timeLeft = (seconds: number): string =>
    seconds > 0 ? `${aboutTime(seconds)} left` : "taking longer than usual";
