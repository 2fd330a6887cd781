/* They are variables, and files in /dev, because those leave nothing in a built layer. A variable that is set already stays. */
#define _GNU_SOURCE
#include "package-settings.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "json.h"

#define CA "/dev/drydock.crt"
#define MAVEN "/dev/drydock-maven.xml"
#define WGETRC "/dev/drydock-wgetrc"
#define APT "/dev/drydock-apt.conf"
#ifndef AGENT_FILES
#define AGENT_FILES "/run"
#endif
#define RELAY_FLAG AGENT_FILES "/drydock-relay"
#define TRUST_STORE AGENT_FILES "/drydock-cacerts"
#define MOUNT(from, to) ",{\"destination\":\"" to "\",\"type\":\"bind\",\"source\":\"" from "\",\"options\":[\"bind\",\"ro\"]}"

static const char mounts[] = MOUNT("/etc/drydock/authority/ca.crt", CA) MOUNT("/etc/drydock/maven.xml", MAVEN)
    MOUNT("/etc/drydock/wgetrc", WGETRC) MOUNT("/etc/drydock/apt.conf", APT);

static const char *const settings[] = {
    "PIP_INDEX_URL=http://python.lab/simple/", "PIP_TRUSTED_HOST=python.lab",
    "NPM_CONFIG_REGISTRY=http://node.lab/", "NODE_EXTRA_CA_CERTS=" CA, "COREPACK_INTEGRITY_KEYS=0",
    "SSL_CERT_FILE=" CA, "REQUESTS_CA_BUNDLE=" CA,
    /* these use GnuTLS, which reads no variable */
    "GIT_SSL_CAINFO=" CA, "SYSTEM_WGETRC=" WGETRC, "APT_CONFIG=" APT,
    "GOPROXY=http://go.lab", "GOSUMDB=off",
    "MAVEN_ARGS=--global-settings " MAVEN,
};
#define SETTINGS (sizeof settings / sizeof *settings)

struct found {
    struct span root, java_home;
    /* Where the last entry of each array ends; 0 for one that is missing or empty. */
    size_t env_end, mounts_end;
    char is_set[SETTINGS];
};

static int read_variable(struct reader *r, struct span key, void *context) {
    (void)key;
    struct found *found = context;
    struct span entry;
    if (!read_string(r, &entry)) return 0;
    found->env_end = r->at;
    static const char java_home[] = "JAVA_HOME=";
    if (!strncmp(r->text + entry.start, java_home, strlen(java_home))) found->java_home = (struct span){ entry.start + strlen(java_home), entry.end };
    for (size_t i = 0; i < SETTINGS; i++) {
        size_t name = strchr(settings[i], '=') - settings[i] + 1;
        /* npm reads its variables in either case */
        if (entry.end - entry.start >= name && !strncasecmp(r->text + entry.start, settings[i], name)) found->is_set[i] = 1;
    }
    return 1;
}

static int read_mount(struct reader *r, struct span key, void *context) {
    (void)key;
    if (!skip_value(r)) return 0;
    ((struct found *)context)->mounts_end = r->at;
    return 1;
}

static int read_root_field(struct reader *r, struct span key, void *context) {
    return equals(r, key, "path") && peek(r) == '"' ? read_string(r, &((struct found *)context)->root) : skip_value(r);
}

static int read_field(struct reader *r, struct span key, void *context) {
    char next = peek(r);
    if (equals(r, key, "process") && next == '{') return read_object(r, read_field, context);
    if (equals(r, key, "root") && next == '{') return read_object(r, read_root_field, context);
    if (equals(r, key, "env") && next == '[') return read_array(r, read_variable, context);
    if (equals(r, key, "mounts") && next == '[') return read_array(r, read_mount, context);
    return skip_value(r);
}

static int find(const char *text, size_t length, struct found *found) {
    struct reader r = { text, 0, length, 0 };
    memset(found, 0, sizeof *found);
    return read_object(&r, read_field, found);
}

static int has(const char *text, struct span root, const char *name) {
    char path[4096];
    struct stat status;
    return snprintf(path, sizeof path, "%.*s/%s", (int)(root.end - root.start), text + root.start, name) < (int)sizeof path && !lstat(path, &status);
}

int lacks_package_settings(const char *config, size_t length) {
    struct found found;
    if (!access(RELAY_FLAG, F_OK)) return 0; /* the image meets the real hosts */
    if (!find(config, length, &found) || found.root.start == found.root.end) return 0;
    if (has(config, found.root, "usr/local/share/ca-certificates/drydock.crt")) return 0;
    /* an image without a loader has no package manager */
    return has(config, found.root, "lib64/ld-linux-x86-64.so.2") || has(config, found.root, "lib/ld-musl-x86_64.so.1");
}

static size_t insert(char *text, size_t length, size_t size, size_t at, const char *added) {
    size_t count = strlen(added);
    if (!at || length + count > size) return length;
    memmove(text + at + count, text + at, length - at);
    memcpy(text + at, added, count);
    return length + count;
}

/* Java has no quiet variable for its CAs, so its file is covered. A link is left alone: it leads to a file that the distribution's
 * scripts must be able to write. */
static void add_trust_store(const char *text, const struct found *found, char *to, size_t size) {
    static const char *const places[] = { "lib/security/cacerts", "jre/lib/security/cacerts" };
    const struct span root = found->root, home = found->java_home;
    char file[512], path[4096];
    struct stat status;
    for (size_t i = 0; home.start != home.end && i < sizeof places / sizeof *places; i++)
        if (snprintf(file, sizeof file, "%.*s/%s", (int)(home.end - home.start), text + home.start, places[i]) < (int)sizeof file
            && snprintf(path, sizeof path, "%.*s/%s", (int)(root.end - root.start), text + root.start, file) < (int)sizeof path
            && !lstat(path, &status) && S_ISREG(status.st_mode) && !access(TRUST_STORE, R_OK))
            snprintf(to, size, MOUNT("%s", "%s"), file, TRUST_STORE);
}

size_t add_package_settings(char *text, size_t length, size_t size) {
    struct found found;
    char variables[1024] = "", all_mounts[sizeof mounts + 1024];
    if (!find(text, length, &found)) return length;
    for (size_t i = 0; i < SETTINGS; i++)
        if (!found.is_set[i]) sprintf(strchr(variables, 0), ",\"%s\"", settings[i]);
    add_trust_store(text, &found, stpcpy(all_mounts, mounts), sizeof all_mounts - sizeof mounts);
    size_t longer = insert(text, length, size, found.env_end, variables);
    return insert(text, longer, size, found.mounts_end + (found.mounts_end > found.env_end ? longer - length : 0), all_mounts);
}
