package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// The host's user and group ids for sandboxes: above those that /etc/subuid and systemd hand out, and below 2^31. A sandbox takes
// the range with the number of its disk's loop device, which the kernel gives to nobody else.
const (
	lowestID    = 0x70000000
	idsPerRange = 1 << 16
	ranges      = 4000
)

type guest struct {
	agent, internet, report *os.File
	exited                  chan struct{}
	process                 *os.Process
	cgroups                 cgroups
}

func startGuest(o options) *guest {
	// The kubelet sets a high score, which the guest's runtimes would fail to lower.
	write("/proc/self/oom_score_adj", 0)
	disk := createDisk(o.disk)
	defer disk.Close()
	if disk.number >= ranges {
		log.Fatalf("this host has no user ids for more than %d sandboxes", ranges)
	}
	command := exec.Command(self, "enter")
	command.Env = []string{} // Kubernetes names its API server there
	command.SysProcAttr = &syscall.SysProcAttr{
		Setsid:     true,
		Cloneflags: unix.CLONE_NEWNS | unix.CLONE_NEWNET | unix.CLONE_NEWPID | unix.CLONE_NEWUTS | unix.CLONE_NEWIPC,
	}
	firstID := 0
	if !o.trusted {
		firstID = lowestID + disk.number*idsPerRange
		addUserNamespace(command.SysProcAttr, firstID)
	}
	mountRoot(disk, firstID)
	mountWritableSysfs()
	g := &guest{exited: make(chan struct{}), cgroups: createCgroups(fmt.Sprint("sandbox-", disk.number), firstID, o)}

	// Sockets only: a descriptor of the container's own log would let the guest fill the host's disk.
	var console *os.File
	var theirs []*os.File
	for _, ours := range []**os.File{&console, &g.agent, &g.internet, &g.report} {
		pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
		must("create a socket", err)
		*ours = os.NewFile(uintptr(pair[0]), "guest")
		theirs = append(theirs, os.NewFile(uintptr(pair[1]), "launcher"))
	}
	command.Stdin, command.Stdout, command.Stderr, command.ExtraFiles = theirs[0], theirs[0], theirs[0], theirs[1:]
	startAs(firstID, command)
	for _, file := range theirs {
		file.Close()
	}
	g.process = command.Process
	g.cgroups.set("cgroup.procs", g.process.Pid)
	console.Write([]byte{'\n'})
	go io.CopyN(os.Stderr, console, 16<<10)
	go func() {
		command.Wait()
		close(g.exited)
	}()
	return g
}

// A user namespace may mount a writable sysfs only while it sees one. A Pod's is read-only, because the pause container mounted it
// first, but each network namespace has its own. This one stays outside the guest's root.
func mountWritableSysfs() {
	onOwnThread(func() {
		must("create a network namespace", unix.Unshare(unix.CLONE_NEWNET))
		mount("sysfs", work+"/sys", "sysfs", hardened, "")
	})
}

func addUserNamespace(to *syscall.SysProcAttr, firstID int) {
	mapping := []syscall.SysProcIDMap{{ContainerID: 0, HostID: firstID, Size: idsPerRange}}
	to.Cloneflags |= unix.CLONE_NEWUSER
	to.UidMappings, to.GidMappings, to.GidMappingsEnableSetgroups = mapping, mapping, true
	to.Credential = &syscall.Credential{}
}

// startAs makes uid the owner of the new user namespace. The kernel counts a namespace's inotify watches, pending signals and
// further namespaces against its owner, so with root as the owner, one student could use up the host's.
func startAs(uid int, command *exec.Cmd) {
	const noSetuidFixup, unchanged = 1 << 2, ^uintptr(0)
	onOwnThread(func() {
		if uid != 0 {
			must("keep capabilities", unix.Prctl(unix.PR_SET_SECUREBITS, noSetuidFixup, 0, 0, 0))
			if _, _, code := unix.RawSyscall(unix.SYS_SETRESUID, unchanged, uintptr(uid), unchanged); code != 0 {
				must("change the user", code)
			}
		}
		must("start the guest", command.Start())
	})
}

// onOwnThread is for work that changes its thread. Go ends a thread that is still locked.
func onOwnThread(work func()) {
	done := make(chan struct{})
	go func() {
		runtime.LockOSThread()
		work()
		close(done)
	}()
	<-done
}

// readReport waits for what guest/probe has found. No student is admitted before that, so it can be believed. It is nil if the
// guest has exited.
func (g *guest) readReport() (report json.RawMessage) {
	defer g.report.Close()
	json.NewDecoder(io.LimitReader(g.report, 4<<10)).Decode(&report)
	return report
}

func (g *guest) stop() {
	g.process.Kill()
	for {
		select {
		case <-g.exited:
			for _, folder := range slices.Backward(g.cgroups.tree()) {
				os.Remove(folder)
			}
			return
		case <-time.After(100 * time.Millisecond):
			// under cgroup v1, a paused container does not die until it is thawed
			for _, folder := range g.cgroups.tree() {
				write(folder+"/freezer.state", "THAWED")
			}
		}
	}
}
