/*
 * The program `node`. Debian's only calls node::Start. This one adds what Node's own builds have and a shared libnode
 * lacks: the startup snapshot, with the bytecode of the built-in modules.
 *
 * Not all of these functions have headers. Their mangled names include their parameters, so a change fails to link.
 */
#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

/*
 * The emulator interprets newly written machine code until it is hot, which is slower than V8's own interpreter. So V8 compiles
 * only what runs for long. A larger young generation saves most collections. The command line overrides these flags.
 */
#define V8_FLAGS "--no-sparkplug --interrupt-budget=4000000 --regexp-tier-up-ticks=1000 --min-semi-space-size=4"

int node_start(int argc, char **argv) __asm__("_ZN4node5StartEiPPc");
void v8_set_flags(const char *flags) __asm__("_ZN2v82V818SetFlagsFromStringEPKc");
/* C++ returns a unique_ptr through a hidden first argument. */
void from_blob(const void **result, size_t length, const char *blob)
    __asm__("_ZN4node20EmbedderSnapshotData8FromBlobESt17basic_string_viewIcSt11char_traitsIcEE");
const void *unwrap(const void *wrapper) __asm__("_ZN4node12SnapshotData19FromEmbedderWrapperEPKNS_20EmbedderSnapshotDataE");
const void *embedded_snapshot(void) __asm__("_ZN4node15SnapshotBuilder23GetEmbeddedSnapshotDataEv");

/* Replaces libnode's, which returns NULL: Node then starts without a snapshot. */
const void *embedded_snapshot(void) {
    static const void *snapshot;
    if (snapshot) return snapshot;
    int file = open(SNAPSHOT, O_RDONLY | O_CLOEXEC);
    if (file < 0) return NULL;
    size_t length = lseek(file, 0, SEEK_END);
    char *blob = mmap(NULL, length, PROT_READ, MAP_PRIVATE | MAP_POPULATE, file, 0);
    close(file);
    if (blob == MAP_FAILED) return NULL;
    const void *wrapper;
    from_blob(&wrapper, length, blob);
    snapshot = unwrap(wrapper);
    munmap(blob, length);
    return snapshot;
}

int main(int argc, char **argv) {
    v8_set_flags(V8_FLAGS);
    return node_start(argc, argv);
}
