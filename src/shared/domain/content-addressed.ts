/** Whether a path in a VM image names its content by a hash. Only such a file may be cached without revalidation. */
export const isContentAddressed = (path: string): boolean =>
    /^(files\/[0-9a-f]{16}-[\w.-]+|disk\/[0-9a-f]{2}\/[0-9a-f]+\.zst|internet\/hub\/blobs\/sha\d+\/[0-9a-f]+)$/.test(
        path,
    ) || /\/part-[0-9a-f]{64}$/.test(path);
