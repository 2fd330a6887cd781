package main

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"log"
	"os"
	"slices"
	"strings"
)

// oldKernel is set if the kernel's version is too low. That alone stops nothing, because vendors backport features and keep the
// version: the calls that need the features decide, through mustHaveKernel.
var oldKernel error

// checkHost names what the host's kernel lacks, where the operator would otherwise read "no space left on device"
// or "invalid argument". The gateway puts the line into a sentence of its own, and ends that with a full stop.
func checkHost(o options) {
	proc := os.DirFS("/proc")
	release, _ := fs.ReadFile(proc, "sys/kernel/osrelease") // an unknown version is not blamed
	oldKernel = checkVersion(strings.TrimSpace(string(release)), o.trusted)
	if o.trusted {
		return
	}
	if problem := checkUserNamespaces(proc); problem != nil {
		log.Fatal(problem)
	}
}

// mustHaveKernel is must for a call that an old kernel refuses.
func mustHaveKernel(what string, err error) {
	if err != nil && oldKernel != nil {
		log.Fatalf("%v (cannot %s: %v)", oldKernel, what, err)
	}
	must(what, err)
}

// Linux 5.8 brought LOOP_CONFIGURE, and 5.19 idmapped layers in overlayfs, which only a user namespace calls for.
func checkVersion(release string, trusted bool) error {
	var major, minor int
	if _, err := fmt.Sscanf(release, "%d.%d", &major, &minor); err != nil {
		return nil
	}
	needed := []int{5, 19}
	if trusted {
		needed = []int{5, 8}
	}
	if slices.Compare([]int{major, minor}, needed) >= 0 {
		return nil
	}
	return fmt.Errorf("the host runs Linux %s, and a sandbox needs %d.%d or later. Upgrade the kernel or the nodes' image; "+
		"on Ubuntu 22.04, install linux-generic-hwe-22.04 and reboot", release, needed[0], needed[1])
}

func checkUserNamespaces(proc fs.FS) error {
	if _, err := fs.Stat(proc, "self/uid_map"); errors.Is(err, fs.ErrNotExist) {
		return errors.New("the host's kernel has no user namespaces, which isolate a sandbox. Use a kernel with CONFIG_USER_NS")
	}
	if limit, _ := fs.ReadFile(proc, "sys/user/max_user_namespaces"); string(bytes.TrimSpace(limit)) == "0" {
		return errors.New("the host has turned off user namespaces, which isolate a sandbox. Set the sysctl " +
			"user.max_user_namespaces to 16384 on it; on Bottlerocket, do that under settings.kernel.sysctl")
	}
	return nil
}
