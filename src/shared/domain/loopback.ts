/** Whether a host, with or without a port, always means this computer. */
export const isLoopbackHost = (host: string | undefined): boolean =>
    /^((localhost|127\.0\.0\.1|\[::1\])(:\d+)?|::1)$/i.test(host ?? "");
