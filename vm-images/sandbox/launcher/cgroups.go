package main

import (
	"errors"
	"fmt"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

const hardened = unix.MS_NOSUID | unix.MS_NODEV | unix.MS_NOEXEC

// mountCgroups gives the calling thread a cgroup namespace, and mounts its cgroups below folder as the host lays them out:
// one hierarchy for cgroup v2, several for v1. It returns their mount points.
func mountCgroups(folder string) (mounts []string) {
	must("create a cgroup namespace", unix.Unshare(unix.CLONE_NEWCGROUP))
	lines := words("/proc/self/cgroup")
	// a v2 host may have named v1 hierarchies too
	if !slices.ContainsFunc(lines, func(line string) bool { return strings.Contains(strings.Split(line, ":")[1], "memory") }) {
		mount("cgroup2", folder, "cgroup2", hardened, "")
		return []string{folder}
	}
	mount("tmpfs", folder, "tmpfs", hardened, "mode=755,size=1m")
	for _, line := range lines {
		controllers := strings.Split(line, ":")[1]
		name, kind := strings.TrimPrefix(controllers, "name="), "cgroup"
		if name == "" {
			name, kind = "unified", "cgroup2"
		}
		mount(kind, filepath.Join(folder, name), kind, hardened, controllers)
		mounts = append(mounts, filepath.Join(folder, name))
		for _, alias := range strings.Split(name, ",") {
			if alias != name {
				must("link "+alias, os.Symlink(name, filepath.Join(folder, alias)))
			}
		}
	}
	return mounts
}

// cgroups are the guest's folders, one in each hierarchy.
type cgroups []string

// createCgroups makes them below the container's. The guest may divide them, but the files with its limits are not its own.
func createCgroups(name string, owner int, o options) (groups cgroups) {
	var parents []string
	onOwnThread(func() { parents = mountCgroups(work + "/cgroup") })
	if len(parents) == 1 {
		enableControllers(parents[0])
	}
	for _, parent := range parents {
		folder := filepath.Join(parent, name)
		must("create a cgroup", os.MkdirAll(folder, 0o755))
		for _, file := range []string{".", "cgroup.procs", "cgroup.threads", "cgroup.subtree_control", "cgroup.clone_children", "tasks"} {
			if err := os.Chown(filepath.Join(folder, file), owner, owner); !errors.Is(err, fs.ErrNotExist) {
				must("delegate a cgroup", err)
			}
		}
		for _, file := range []string{"cpuset.cpus", "cpuset.mems"} { // v1 starts with none
			for _, value := range words(filepath.Join(parent, file)) {
				cgroups{folder}.set(file, value)
			}
		}
		groups = append(groups, folder)
	}
	hasMemory := groups.set("memory.max", o.memory<<20) || groups.set("memory.limit_in_bytes", o.memory<<20)
	if !hasMemory || !groups.set("pids.max", o.processes) {
		log.Fatal("cannot limit the sandbox: its container lacks the cgroup controller memory or pids")
	}
	groups.set("memory.swap.max", 0)
	groups.set("memory.memsw.limit_in_bytes", o.memory<<20)
	groups.set("cgroup.max.descendants", 512)
	return groups
}

// enableControllers first empties the container's cgroup, as v2 demands. An exec may enter it meanwhile.
func enableControllers(folder string) {
	must("create a cgroup", os.Mkdir(folder+"/launcher", 0o755))
	all := "+" + strings.Join(words(folder+"/cgroup.controllers"), " +")
	for tries := 0; ; tries++ {
		for _, pid := range words(folder + "/cgroup.procs") {
			write(folder+"/launcher/cgroup.procs", pid) // it may have exited
		}
		if err := write(folder+"/cgroup.subtree_control", all); !errors.Is(err, unix.EBUSY) || tries == 500 {
			must("enable the cgroup controllers", err)
			return
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// set writes the file in each hierarchy that has it, and tells whether one has.
func (groups cgroups) set(file string, value any) (found bool) {
	for _, folder := range groups {
		if err := write(filepath.Join(folder, file), value); !errors.Is(err, fs.ErrNotExist) {
			must("set "+file, err)
			found = true
		}
	}
	return found
}

// tree lists them with all that the guest has made, parents first.
func (groups cgroups) tree() (folders []string) {
	for _, top := range groups {
		filepath.WalkDir(top, func(path string, entry fs.DirEntry, err error) error {
			if err == nil && entry.IsDir() {
				folders = append(folders, path)
			}
			return nil
		})
	}
	return folders
}

func write(path string, value any) error {
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	_, err = fmt.Fprint(file, value)
	return err
}

// words has none for a file that is missing.
func words(path string) []string {
	text, _ := os.ReadFile(path)
	return strings.Fields(string(text))
}
