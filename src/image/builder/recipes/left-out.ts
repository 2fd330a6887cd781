/** Packages that several images depend on and do without. */

/** As large as the base itself. */
export const PERL = ["perl", "perl-modules-5.40", "libperl5.40", "libgdbm6t64", "libgdbm-compat4t64"];

/** What GCC depends on for its sanitizers, its debugger's plugin, its profiler and transactional memory. */
export const GCC_EXTRAS = [
    "libasan8",
    "libhwasan0",
    "liblsan0",
    "libtsan2",
    "libubsan1",
    "libitm1",
    "libcc1-0",
    "libgprofng0",
];

/** For maintaining a host. */
export const HOST_TOOLS = [
    "procps",
    "libproc2-0",
    "psmisc",
    "ucf",
    "sensible-utils",
    "libtext-charwidth-perl",
    "libtext-wrapi18n-perl",
];

/** libcurl, and the libraries that nothing else in these images needs. */
export const LIBCURL = [
    "libcurl4t64",
    "libgnutls30t64",
    "libidn2-0",
    "libnghttp3-9",
    "libp11-kit0",
    "libpsl5t64",
    "librtmp1",
    "libssh2-1t64",
    "libtasn1-6",
    "libunistring5",
];
