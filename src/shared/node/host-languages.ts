/** What `navigator.languages` is in a browser. Node.js 20 has no `navigator`. */
export const hostLanguages = (): string[] => [new Intl.DateTimeFormat().resolvedOptions().locale];
