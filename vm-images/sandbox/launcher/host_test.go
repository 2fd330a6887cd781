package main

import (
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"testing/fstest"
)

// expectProblem with "" expects none.
func expectProblem(t *testing.T, of string, problem error, part string) {
	t.Helper()
	if (problem == nil) != (part == "") || problem != nil && !strings.Contains(problem.Error(), part) {
		t.Errorf("%s: got %v, expected %q", of, problem, part)
	}
}

func TestTrustedStudentsNeedAnOlderKernel(t *testing.T) {
	for _, one := range []struct{ release, isolated, trusted string }{
		{"5.4.0-200-generic", "needs 5.19", "needs 5.8"},
		{"5.15.0-130-generic", "Linux 5.15.0-130-generic, and a sandbox needs 5.19", ""},
		{"5.19.0", "", ""},
		{"6.1.0-28-amd64", "", ""},
		{"10.0", "", ""},
		{"", "", ""},
	} {
		expectProblem(t, one.release, checkVersion(one.release, false), one.isolated)
		expectProblem(t, one.release+", trusted", checkVersion(one.release, true), one.trusted)
	}
}

func TestAnOldKernelStopsASandboxOnlyIfItRefusesACall(t *testing.T) {
	if os.Getenv("OLD_KERNEL") != "" { // in a process of its own, because it exits
		oldKernel = checkVersion("5.14.0-503.el9.x86_64", false)
		mustHaveKernel("use a backport", nil)
		mustHaveKernel("mount the root", syscall.EINVAL)
		return
	}
	command := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	command.Env = append(os.Environ(), "OLD_KERNEL=1")
	output, err := command.CombinedOutput()
	if err == nil || !strings.HasSuffix(string(output), "hwe-22.04 and reboot (cannot mount the root: invalid argument)\n") {
		t.Errorf("got %v: %s", err, output)
	}
}

func TestUserNamespacesMustBeBuiltInAndAllowed(t *testing.T) {
	proc := func(limit string) fstest.MapFS {
		return fstest.MapFS{"self/uid_map": {}, "sys/user/max_user_namespaces": {Data: []byte(limit)}}
	}
	expectProblem(t, "allowed", checkUserNamespaces(proc("63350\n")), "")
	expectProblem(t, "turned off", checkUserNamespaces(proc("0\n")), "user.max_user_namespaces")
	expectProblem(t, "not built in", checkUserNamespaces(fstest.MapFS{}), "CONFIG_USER_NS")
}
