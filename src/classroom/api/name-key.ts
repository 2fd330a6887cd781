/** Equal for names that people would take for the same: case and accents do not count. */
export const nameKey = (name: string): string => name.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();
