/*
 * The program `node`. Debian's only calls node::Start. This one adds what Node's own builds have and a shared libnode
 * lacks: the startup snapshot, with the bytecode of the built-in modules.
 *
 * Not all of these functions have headers. Their mangled names include their parameters, so a change fails to link.
 */
#include <fcntl.h>
#include <link.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/*
 * v86 interprets newly written machine code until it is hot, which is slower than V8's own interpreter. So V8 compiles
 * only what runs for long. A larger young generation saves most collections. The command line overrides these flags.
 */
#define V8_FLAGS "--no-sparkplug --interrupt-budget=4000000 --regexp-tier-up-ticks=1000 --min-semi-space-size=4"

struct unique_ptr {
    const void *pointer;
};

int node_start(int argc, char **argv) __asm__("_ZN4node5StartEiPPc");
void v8_set_flags(const char *flags) __asm__("_ZN2v82V818SetFlagsFromStringEPKc");
struct unique_ptr from_blob(size_t length, const char *blob)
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
    snapshot = unwrap(from_blob(length, blob).pointer);
    munmap(blob, length);
    return snapshot;
}

/* libnode reads it at this fixed address (builder/node/relink.ts), even in its constructors. */
Elf32_Addr libnode_got;

static void find_got(void) {
    for (struct link_map *library = _r_debug.r_map; library; library = library->l_next)
        if (strstr(library->l_name, "/libnode.so"))
            for (Elf32_Dyn *entry = library->l_ld; entry->d_tag != DT_NULL; entry++)
                if (entry->d_tag == DT_PLTGOT) libnode_got = entry->d_un.d_ptr;
}

__attribute__((section(".preinit_array"), used)) static void (*before_constructors)(void) = find_got;

int main(int argc, char **argv) {
    v8_set_flags(V8_FLAGS);
    return node_start(argc, argv);
}
