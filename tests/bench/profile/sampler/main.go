// Samples the guest's CPU with perf events. It prints a line when it has begun, and the profile as JSON once its
// standard input has ended.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"sync/atomic"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// The VM looks at its timers only between slices of SLICE_INSTRUCTIONS. With a period shorter than a slice takes, each
// sample stands for that many, however fast or busy the host is.
const period = 100 * time.Microsecond

// Room for ten seconds of samples. It is emptied every second.
const ringBytes = 4 << 20

func check(what string, err error) {
	if err != nil {
		log.Fatalf("%s: %v", what, err)
	}
}

func main() {
	attributes := unix.PerfEventAttr{
		Type:        unix.PERF_TYPE_SOFTWARE,
		Config:      unix.PERF_COUNT_SW_CPU_CLOCK,
		Size:        uint32(unsafe.Sizeof(unix.PerfEventAttr{})),
		Sample:      uint64(period),
		Sample_type: unix.PERF_SAMPLE_IP | unix.PERF_SAMPLE_TID | unix.PERF_SAMPLE_TIME,
		Bits:        unix.PerfBitMmap | unix.PerfBitMmap2 | unix.PerfBitComm | unix.PerfBitTask,
	}
	check("raising the priority", unix.Setpriority(unix.PRIO_PROCESS, 0, -20))
	profile := newProfile()
	event, err := unix.PerfEventOpen(&attributes, -1, 0, -1, 0)
	check("perf_event_open", err)
	memory, err := unix.Mmap(event, 0, os.Getpagesize()+ringBytes, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED)
	check("mapping the ring buffer", err)
	fmt.Println("sampling")

	ended := make(chan error)
	go func() {
		_, err := io.Copy(io.Discard, os.Stdin)
		ended <- err
	}()
	for {
		select {
		case <-time.After(time.Second):
			profile.add(drain(memory))
		case err := <-ended:
			check("reading the input", err)
			check("stopping", unix.IoctlSetInt(event, unix.PERF_EVENT_IOC_DISABLE, 0))
			profile.add(drain(memory))
			check("writing", json.NewEncoder(os.Stdout).Encode(profile.rows()))
			return
		}
	}
}

// drain takes all records out of the ring buffer.
func drain(memory []byte) (records []byte) {
	control := (*unix.PerfEventMmapPage)(unsafe.Pointer(&memory[0]))
	ring := memory[os.Getpagesize():]
	head := atomic.LoadUint64(&control.Data_head)
	start := control.Data_tail % ringBytes
	end := start + uint64(uint32(head-control.Data_tail))
	records = append(records, ring[start:min(end, ringBytes)]...)
	records = append(records, ring[:max(end, ringBytes)-ringBytes]...)
	atomic.StoreUint64(&control.Data_tail, head)
	return records
}
