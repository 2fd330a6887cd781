export function enduranceMinutes(): number {
    const text = process.env.DRYDOCK_ENDURANCE_MINUTES ?? "60";
    const minutes = Number(text);
    if (!Number.isFinite(minutes) || minutes <= 0)
        throw new Error(`DRYDOCK_ENDURANCE_MINUTES is "${text}". Set it to a number above 0.`);
    return minutes;
}
