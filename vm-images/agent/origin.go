package main

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
)

// originOf tells who has made a connection: the "engine", whose pulls the page answers; another program of the "guest"; or a
// "container". The masquerade gives them all one address, but only the first two have a socket in the guest's own namespace.
func originOf(from, to netip.AddrPort) string {
	table, _ := os.ReadFile("/proc/1/net/tcp") // without it, nothing is found below
	inode := socketIn(string(table), from, to)
	if inode == "" {
		return "container"
	}
	if pid, err := os.ReadFile("/run/docker.pid"); err == nil {
		files, _ := filepath.Glob("/proc/" + strings.TrimSpace(string(pid)) + "/fd/*")
		for _, file := range files {
			if target, _ := os.Readlink(file); target == "socket:["+inode+"]" {
				return "engine"
			}
		}
	}
	return "guest"
}

// socketIn gives the inode of a connection in /proc/net/tcp, or "".
func socketIn(table string, from, to netip.AddrPort) string {
	spell := func(endpoint netip.AddrPort) string {
		return fmt.Sprintf("%08X:%04X", binary.LittleEndian.Uint32(endpoint.Addr().AsSlice()), endpoint.Port())
	}
	_, rest, _ := strings.Cut(table, " "+spell(from)+" "+spell(to)+" ")
	line, _, _ := strings.Cut(rest, "\n")
	// state, queues, timer, retransmissions, uid, timeout, inode
	if fields := strings.Fields(line); len(fields) > 6 {
		return fields[6]
	}
	return ""
}
