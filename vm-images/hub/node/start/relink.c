/*
 * relink LIBRARY ADDRESS: changes libnode in place to run as if it were linked into its program, as in Node's own builds.
 *
 * As a shared library it looks up 65,000 of its own symbols at each start, calls itself through the PLT, and begins most
 * functions with a call that only finds the GOT. Each of those calls leaves its page, which is what costs v86 most.
 *
 * ADDRESS, in hex: of the variable in which node.c stores where the GOT is.
 */
#include <Zydis/Zydis.h>
#include <elf.h>
#include <err.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum { CALL = 0xe8, JUMP = 0xe9, CALL_BYTES = 5, EAX = 0 };

/* node.c replaces this function, so it is still looked up. */
static const char REPLACED[] = "_ZN4node15SnapshotBuilder23GetEmbeddedSnapshotDataEv";

static uint8_t *file;
static Elf32_Shdr *text, *plt, *symbols, *names;
static uint32_t got;

static Elf32_Shdr *section(const char *name) {
    Elf32_Ehdr *header = (Elf32_Ehdr *)file;
    Elf32_Shdr *all = (Elf32_Shdr *)(file + header->e_shoff);
    for (int i = 0; i < header->e_shnum; i++)
        if (strcmp((char *)file + all[header->e_shstrndx].sh_offset + all[i].sh_name, name) == 0) return &all[i];
    errx(1, "no section %s", name);
}

#define EACH(type, item, in) \
    for (type *item = (type *)(file + (in)->sh_offset); (uint8_t *)item < file + (in)->sh_offset + (in)->sh_size; item++)

static int contains(Elf32_Shdr *in, uint32_t address) { return address - in->sh_addr < in->sh_size; }

static uint8_t *at(uint32_t address) {
    Elf32_Ehdr *header = (Elf32_Ehdr *)file;
    Elf32_Phdr *all = (Elf32_Phdr *)(file + header->e_phoff);
    for (int i = 0; i < header->e_phnum; i++)
        if (all[i].p_type == PT_LOAD && address - all[i].p_vaddr < all[i].p_filesz)
            return file + all[i].p_offset + (address - all[i].p_vaddr);
    errx(1, "the address %x is not in the file", address);
}

static uint32_t load(uint32_t address) {
    uint32_t value;
    memcpy(&value, at(address), sizeof value);
    return value;
}

static void store(uint32_t address, uint32_t value) { memcpy(at(address), &value, sizeof value); }

static uint32_t target_of(uint32_t call) { return call + CALL_BYTES + load(call + 1); }

/* What the linker's -Bsymbolic does. */
static int bind_own_symbols(Elf32_Shdr *relocations) {
    int count = 0;
    EACH(Elf32_Rel, relocation, relocations) {
        Elf32_Sym *symbol = (Elf32_Sym *)(file + symbols->sh_offset) + ELF32_R_SYM(relocation->r_info);
        int type = ELF32_R_TYPE(relocation->r_info), kind = ELF32_ST_TYPE(symbol->st_info);
        if (type != R_386_32 && type != R_386_GLOB_DAT && type != R_386_JMP_SLOT) continue;
        if (symbol->st_shndx == SHN_UNDEF || (kind != STT_FUNC && kind != STT_OBJECT)) continue;
        if (strcmp((char *)file + names->sh_offset + symbol->st_name, REPLACED) == 0) continue;
        store(relocation->r_offset, symbol->st_value + (type == R_386_32 ? load(relocation->r_offset) : 0));
        relocation->r_info = ELF32_R_INFO(0, R_386_RELATIVE);
        count++;
    }
    return count;
}

/* An entry of the PLT is `jmp *slot(%ebx)`. Only the slots that were bound above point into the text. */
static int bypass_plt(uint32_t call) {
    uint32_t entry = target_of(call);
    if (entry < plt->sh_addr || entry >= text->sh_addr || memcmp(at(entry), "\xff\xa3", 2) != 0) return 0;
    uint32_t function = load(got + load(entry + 2));
    if (!contains(text, function)) return 0;
    store(call + 1, function - call - CALL_BYTES);
    return 1;
}

/* Bytes in the middle of an instruction can look like such a call, so this decodes each function from its start. */
static int call_directly(void) {
    ZydisDecoder decoder;
    ZydisDecodedInstruction instruction;
    ZydisDecoderInit(&decoder, ZYDIS_MACHINE_MODE_LEGACY_32, ZYDIS_STACK_WIDTH_32);
    ZydisDecoderEnableMode(&decoder, ZYDIS_DECODER_MODE_MINIMAL, ZYAN_TRUE);
    int count = 0;
    EACH(Elf32_Sym, symbol, symbols) {
        if (ELF32_ST_TYPE(symbol->st_info) != STT_FUNC || !contains(text, symbol->st_value)) continue;
        for (uint32_t ip = symbol->st_value, end = ip + symbol->st_size; ip < end; ip += instruction.length) {
            uint8_t *code = at(ip);
            if (ZYAN_FAILED(ZydisDecoderDecodeInstruction(&decoder, NULL, code, end - ip, &instruction))) break;
            if (*code == CALL || *code == JUMP) count += bypass_plt(ip);
        }
    }
    return count;
}

/* `call __x86.get_pc_thunk.REG; add $distance, %REG` becomes `mov variable, %REG; nop`. */
static int load_got_from(uint32_t variable) {
    int count = 0;
    for (uint32_t ip = text->sh_addr; contains(text, ip + 2 * CALL_BYTES); ip++) {
        uint8_t *code = at(ip);
        if (*code != CALL || !contains(text, target_of(ip))) continue;
        uint32_t thunk = load(target_of(ip));
        if ((thunk & 0xffffc7ff) != 0xc324048b) continue; /* mov (%esp), %REG; ret */
        int reg = thunk >> 11 & 7;
        /* both the add and the mov have a shorter form for eax */
        int opcode_bytes = reg == EAX ? 1 : 2;
        uint8_t add[] = {reg == EAX ? 0x05 : 0x81, 0xc0 | reg}, mov[] = {reg == EAX ? 0xa1 : 0x8b, 0x05 | reg << 3};
        uint32_t next = ip + CALL_BYTES;
        if (memcmp(at(next), add, opcode_bytes) != 0 || next + load(next + opcode_bytes) != got) continue;
        memcpy(code, mov, opcode_bytes);
        store(ip + opcode_bytes, variable);
        memcpy(code + opcode_bytes + sizeof variable, "\x0f\x1f\x44\x00\x00", CALL_BYTES);
        count++;
    }
    return count;
}

int main(int argc, char **argv) {
    if (argc != 3) errx(2, "usage: relink LIBRARY ADDRESS");
    int opened = open(argv[1], O_RDWR);
    if (opened < 0) err(1, "%s", argv[1]);
    file = mmap(NULL, lseek(opened, 0, SEEK_END), PROT_READ | PROT_WRITE, MAP_SHARED, opened, 0);
    if (file == MAP_FAILED) err(1, "%s", argv[1]);
    text = section(".text");
    plt = section(".plt");
    symbols = section(".dynsym");
    names = section(".dynstr");
    int binds_now = 0;
    EACH(Elf32_Dyn, entry, section(".dynamic")) {
        if (entry->d_tag == DT_PLTGOT) got = entry->d_un.d_ptr;
        if (entry->d_tag == DT_FLAGS) binds_now = entry->d_un.d_val & DF_BIND_NOW;
    }
    if (!binds_now) errx(1, "lazy binding takes no relative relocations");

    int bound = bind_own_symbols(section(".rel.dyn")) + bind_own_symbols(section(".rel.plt"));
    int calls = call_directly();
    int thunks = load_got_from(strtoul(argv[2], NULL, 16));
    printf("relinked %d symbols, %d calls and %d thunks\n", bound, calls, thunks);
    return !(bound && calls && thunks);
}
