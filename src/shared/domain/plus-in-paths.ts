/**
 * S3 reads "+" in a path as a space, and IIS refuses it even if it is percent-encoded. Packages have it in their versions,
 * so a site stores the image's files under names without it, and says so in config.json. Indexes keep the real names.
 */
const ESCAPED = "__2B";

export const escapePlus = (path: string): string => path.replaceAll("+", ESCAPED);
export const unescapePlus = (path: string): string => path.replaceAll(ESCAPED, "+");
