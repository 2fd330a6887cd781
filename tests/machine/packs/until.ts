/** Shell that repeats a line until it succeeds: a server takes as long as it takes. */
export const until = (line: string): string =>
    `turns=0; until { ${line}; } 2>/dev/null; do turns=$((turns + 1)); [ $turns -lt 240 ]; sleep 0.5; done`;
