/*
 * Preloaded into `node --build-snapshot`, this drops the script. The result is the default snapshot, which Node's own
 * builds embed. That of an empty script would keep the state of the process that made it.
 */
#define _GNU_SOURCE
#include <dlfcn.h>

/* node::SnapshotBuilder::Generate */
#define GENERATE \
    "_ZN4node15SnapshotBuilder8GenerateEPNS_12SnapshotDataERKSt6vectorINSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEE" \
    "SaIS9_EESD_St8optionalISt17basic_string_viewIcS7_EERKNS_14SnapshotConfigE"

struct optional_string_view {
    long length, data, has_value;
};

int generate(void *out, void *args, void *exec_args, struct optional_string_view, const void *config) __asm__(GENERATE);

int generate(void *out, void *args, void *exec_args, struct optional_string_view script, const void *config) {
    /* all zeros: no flags and no script's path */
    static const long default_config[32];
    config = default_config;
    script.has_value = 0;
    return ((typeof(generate) *)dlsym(RTLD_NEXT, GENERATE))(out, args, exec_args, script, config);
}
