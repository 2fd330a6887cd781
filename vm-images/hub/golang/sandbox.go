// Part of this image's go command. The standard library is compiled for the sandbox's own processor only, and compiling it again takes
// an emulated processor minutes: what would do that, and changes nothing here, is left out, and that is said.
package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"syscall"
)

func init() {
	if system := os.Getenv("GOOS"); system != "" && system != "linux" {
		fmt.Fprintf(os.Stderr, "go: GOOS=%s is not in this sandbox, which builds for Linux. Build for %s on your own computer.\n", system, system)
		os.Exit(2)
	}
	if len(os.Args) > 1 {
		os.Args = usualArguments(os.Args)
	}
	if processor := os.Getenv("GOARCH"); processor != "" && processor != "amd64" {
		fmt.Fprintf(os.Stderr, "go: GOARCH=%s is not in this sandbox, whose compiler is for amd64 only. Building for amd64 in its place.\n", processor)
		os.Setenv("GOARCH", "amd64")
		// other packages have read the variable already
		program, err := os.Executable()
		if err == nil {
			err = syscall.Exec(program, os.Args, os.Environ())
		}
		fmt.Fprintln(os.Stderr, "go:", err)
		os.Exit(2)
	}
}

// usualArguments leaves out -a and -installsuffix, and go vet, which reads all that a package needs, from go test.
func usualArguments(all []string) []string {
	command := all[1]
	if !slices.Contains([]string{"build", "install", "test"}, command) {
		return all
	}
	kept := slices.Clone(all[:2])
	if command == "test" && !slices.ContainsFunc(all, func(one string) bool { return strings.HasPrefix(one, "-vet") || strings.HasPrefix(one, "--vet") }) {
		kept = append(kept, "-vet=off")
	}
	var left []string
	for i := 2; i < len(all); i++ {
		name, _, whole := strings.Cut(strings.Replace(all[i], "--", "-", 1), "=")
		switch {
		case all[i] == "-args":
			return say(left, append(kept, all[i:]...))
		case name == "-a":
			left = append(left, all[i])
		case name == "-installsuffix":
			left = append(left, name)
			if !whole {
				i++
			}
		default:
			kept = append(kept, all[i])
		}
	}
	return say(left, kept)
}

func say(left, kept []string) []string {
	if len(left) > 0 {
		fmt.Fprintf(os.Stderr, "go: leaving out %s: the standard library is compiled already, and compiling it again would take minutes here.\n", strings.Join(left, " and "))
	}
	return kept
}
