package main

import (
	"bytes"
	"cmp"
	"debug/elf"
	"encoding/binary"
	"os"
	"path/filepath"
	"slices"
	"sort"
	"strconv"
	"strings"

	"golang.org/x/sys/unix"
)

// symbols names the function at an offset in a file, or at an address of the kernel. It returns "" for an unknown one.
type symbols func(uint64) string

func unknown(uint64) string { return "" }

func symbolsOf(f file) symbols {
	if f == kernel {
		return kernelSymbols()
	}
	content := contentOf(f)
	program, err := elf.NewFile(bytes.NewReader(content))
	if err != nil || program.Section(".text") == nil {
		return unknown
	}
	text := program.Section(".text")
	byAddress := goSymbols(program, content)
	if byAddress == nil {
		list, err := program.Symbols()
		if err != nil {
			list, _ = program.DynamicSymbols() // a stripped file has only these, if any
		}
		byAddress = search(slices.DeleteFunc(list, func(s elf.Symbol) bool { return s.Size == 0 }))
	}
	return func(offset uint64) string { return byAddress(offset - text.Offset + text.Addr) }
}

// contentOf also finds the files of containers that have exited, in the layers of their images.
func contentOf(f file) []byte {
	layers, _ := filepath.Glob("/var/lib/docker/overlay2/*/diff")
	for _, root := range append(layers, "") {
		var stat unix.Stat_t
		if unix.Stat(root+f.path, &stat) != nil || stat.Ino != f.inode {
			continue
		}
		if opened, err := os.Open(root + f.path); err == nil {
			defer opened.Close()
			content, _ := unix.Mmap(int(opened.Fd()), 0, int(stat.Size), unix.PROT_READ, unix.MAP_SHARED)
			return content
		}
	}
	return nil
}

func kernelSymbols() symbols {
	text, err := os.ReadFile("/proc/kallsyms")
	check("reading the kernel's symbols", err)
	var list []elf.Symbol
	for _, line := range strings.Split(strings.TrimSpace(string(text)), "\n") {
		fields := strings.Fields(line)
		address, _ := strconv.ParseUint(fields[0], 16, 64)
		list = append(list, elf.Symbol{Name: fields[2], Value: address, Size: 1 << 16})
	}
	return search(list)
}

func search(list []elf.Symbol) symbols {
	slices.SortFunc(list, func(a, b elf.Symbol) int { return cmp.Compare(a.Value, b.Value) })
	return func(address uint64) string {
		at := sort.Search(len(list), func(i int) bool { return list[i].Value > address }) - 1
		if at < 0 || address >= list[at].Value+list[at].Size {
			return ""
		}
		return list[at].Name
	}
}

// goSymbols searches the table that even a stripped Go program has (runtime.pcHeader, since Go 1.20), or returns nil.
// debug/gosym would first decode all of it, which for dockerd is 15 MB.
func goSymbols(program *elf.File, content []byte) symbols {
	section := cmp.Or(program.Section(".gopclntab"), program.Section(".data.rel.ro.gopclntab"), program.Section(".data.rel.ro"))
	if section == nil || program.Section(".go.buildinfo") == nil {
		return nil
	}
	// the table begins its own section, or lies aligned in a shared one
	table := content[section.Offset:][:section.Size]
	word := func(at uint32) uint32 { return binary.LittleEndian.Uint32(table[at:]) }
	for word(0) != 0xfffffff1 || word(4) != 0x08010000 {
		if table = table[32:]; len(table) < 64 {
			return nil
		}
	}
	count, text, names, functions := int(word(8)), cmp.Or(word(24), uint32(program.Section(".text").Addr)), word(32), word(64)
	// newer versions of Go leave the code's address out of the header, and have it in runtime.moduledata
	if module := program.Section(".go.module"); module != nil {
		text = binary.LittleEndian.Uint32(content[module.Offset+176:])
	}
	return func(address uint64) string {
		at := sort.Search(count+1, func(i int) bool { return text+word(functions+8*uint32(i)) > uint32(address) }) - 1
		if at < 0 || at == count {
			return ""
		}
		function := functions + word(functions+8*uint32(at)+4)
		return unix.ByteSliceToString(table[names+word(function+4):])
	}
}
