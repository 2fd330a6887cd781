package main

import (
	"encoding/binary"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// The path is the one that the process sees, perhaps in a container.
type file struct {
	path  string
	inode uint64
}

var kernel, generated = file{path: "[kernel]"}, file{path: "[generated code]"}

type mapping struct {
	start, end, offset uint64
	file               file
}

type process struct {
	name string
	// A later one hides an earlier one.
	mappings []mapping
}

type place struct {
	process string
	file    file
	offset  uint64
}

type cost struct {
	Samples     uint64 `json:"samples"`
	Nanoseconds uint64 `json:"nanoseconds"`
}

func (a cost) plus(b cost) cost { return cost{a.Samples + b.Samples, a.Nanoseconds + b.Nanoseconds} }

type profile struct {
	processes map[uint32]process
	costs     map[place]cost
	lastTime  uint64
	ownPid    uint32
}

// newProfile knows the processes that already run. The kernel reports all later ones.
func newProfile() *profile {
	p := &profile{processes: map[uint32]process{}, costs: map[place]cost{}, ownPid: uint32(os.Getpid())}
	folders, _ := filepath.Glob("/proc/[0-9]*")
	for _, folder := range folders {
		// both are empty if the process has just exited
		name, _ := os.ReadFile(folder + "/comm")
		maps, _ := os.ReadFile(folder + "/maps")
		one := process{name: strings.TrimSpace(string(name))}
		for _, line := range strings.Split(string(maps), "\n") {
			var m mapping
			var device string
			if _, err := fmt.Sscanf(line, "%x-%x r-xp %x %s %d %s", &m.start, &m.end, &m.offset, &device, &m.file.inode, &m.file.path); err == nil {
				one.mappings = append(one.mappings, m)
			}
		}
		var pid uint32
		fmt.Sscanf(folder, "/proc/%d", &pid)
		p.processes[pid] = one
	}
	return p
}

// add takes records as perf_event_open(2) describes them.
func (p *profile) add(records []byte) {
	u16, u32, u64 := binary.LittleEndian.Uint16, binary.LittleEndian.Uint32, binary.LittleEndian.Uint64
	for len(records) > 0 {
		kind, flags, size := u32(records), u16(records[4:]), u16(records[6:])
		body := records[8:size]
		records = records[size:]
		pid := u32(body)
		switch kind {
		case unix.PERF_RECORD_SAMPLE:
			p.sample(u64(body), u32(body[8:]), u64(body[16:]), flags&unix.PERF_RECORD_MISC_CPUMODE_MASK == unix.PERF_RECORD_MISC_KERNEL)
		case unix.PERF_RECORD_FORK:
			parent := p.processes[u32(body[4:])]
			p.processes[pid] = process{parent.name, slices.Clip(parent.mappings)}
		case unix.PERF_RECORD_COMM:
			if flags&unix.PERF_RECORD_MISC_COMM_EXEC != 0 {
				p.processes[pid] = process{name: unix.ByteSliceToString(body[8:])}
			}
		case unix.PERF_RECORD_MMAP2:
			if one, path := p.processes[pid], unix.ByteSliceToString(body[64:]); path != "//anon" {
				start := u64(body[8:])
				one.mappings = append(one.mappings, mapping{start, start + u64(body[16:]), u64(body[24:]), file{path, u64(body[40:])}})
				p.processes[pid] = one
			}
		case unix.PERF_RECORD_LOST:
			log.Printf("%d samples were lost", u64(body[8:]))
		}
	}
}

func (p *profile) sample(address uint64, pid uint32, time uint64, inKernel bool) {
	since := p.lastTime
	p.lastTime = time
	if since == 0 || pid == 0 || pid == p.ownPid {
		return
	}
	one := p.processes[pid]
	at := place{one.name, kernel, address}
	if !inKernel {
		at = place{one.name, generated, 0}
		for _, m := range slices.Backward(one.mappings) {
			if m.start <= address && address < m.end {
				at = place{one.name, m.file, address - m.start + m.offset}
				break
			}
		}
	}
	p.costs[at] = p.costs[at].plus(cost{1, time - since})
}

type names struct {
	Process  string `json:"process"`
	File     string `json:"file"`
	Function string `json:"function"`
}

type row struct {
	names
	cost
}

func (p *profile) rows() []row {
	tables := map[file]symbols{}
	sums := map[names]cost{}
	for at, spent := range p.costs {
		if tables[at.file] == nil {
			tables[at.file] = symbolsOf(at.file)
		}
		key := names{at.process, filepath.Base(at.file.path), tables[at.file](at.offset)}
		sums[key] = sums[key].plus(spent)
	}
	rows := []row{}
	for key, sum := range sums {
		rows = append(rows, row{key, sum})
	}
	return rows
}
