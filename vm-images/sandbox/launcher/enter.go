package main

import (
	"os"
	"unsafe"

	"golang.org/x/sys/unix"
)

// enter is the first process in the guest's namespaces. It leaves the container's file system behind, and becomes guest/init.
func enter() {
	_, err := os.Stdin.Read(make([]byte, 1))
	must("wait for the cgroups", err)
	unix.Umask(0o022)
	mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, "")
	// an inherited mount is locked, and cannot become the root
	mount(rootFolder, rootFolder, "", unix.MS_REC|unix.MS_BIND, "")
	// a user namespace may mount these two only while it still sees the container's
	mount("proc", rootFolder+"/proc", "proc", hardened, "")
	mount("sysfs", rootFolder+"/sys", "sysfs", hardened, "")
	mountCgroups(rootFolder + "/sys/fs/cgroup")
	must("enter the root", os.Chdir(rootFolder))
	must("change the root", unix.PivotRoot(".", "."))
	must("detach the container's root", unix.Unmount(".", unix.MNT_DETACH))
	must("enter the root", os.Chdir("/"))
	// a host may pipe core dumps to a program that stores them on its own disk
	must("turn off core dumps", unix.Setrlimit(unix.RLIMIT_CORE, &unix.Rlimit{}))
	filterSystemCalls()
	const program = "/usr/libexec/drydock/sandbox/init"
	must("start "+program, unix.Exec(program, []string{program}, nil))
}

// By architecture: syslog, which reads the host's kernel log, and perf_event_open, userfaultfd and io_uring_setup, which many
// kernel exploits use. Docker's default profile denies them too.
var deniedCalls = map[uint32][]uint32{
	unix.AUDIT_ARCH_X86_64: {103, 298, 323, 425},
	unix.AUDIT_ARCH_I386:   {103, 336, 374, 425},
}

func filterSystemCalls() {
	const (
		load, and, ifEqual = unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, unix.BPF_ALU | unix.BPF_AND, unix.BPF_JMP | unix.BPF_JEQ
		numberAt, archAt   = 0, 4 // in struct seccomp_data
		x32Bit             = uint32(1 << 30)
	)
	var filter []unix.SockFilter
	for arch, calls := range deniedCalls {
		filter = append(filter, []unix.SockFilter{
			{Code: load, K: archAt},
			{Code: ifEqual, K: arch, Jf: uint8(2 + 2*len(calls))},
			{Code: load, K: numberAt},
			{Code: and, K: ^x32Bit},
		}...)
		for _, call := range calls {
			filter = append(filter, []unix.SockFilter{
				{Code: ifEqual, K: call, Jf: 1},
				{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ERRNO | uint32(unix.EPERM)},
			}...)
		}
	}
	filter = append(filter, unix.SockFilter{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ALLOW})
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	if _, _, code := unix.RawSyscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, 0, uintptr(unsafe.Pointer(&program))); code != 0 {
		must("filter system calls", code)
	}
}
