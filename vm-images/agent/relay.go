package main

import (
	"bytes"
	"context"
	"errors"
	"log"
	"net"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"

	"github.com/vishvananda/netlink"
)

func init() { operations["relay"] = setRelay }

const (
	// relayFlag tells the runtime to give real images no package settings (package-settings.c).
	relayFlag = "/run/drydock-relay"
	// The guest trusts the public CAs only while it may meet them: each TLS client takes 90 M instructions to read them.
	trustedBundle = "/etc/ssl/certs/ca-certificates.crt"
	publicRoots   = "/usr/share/ca-certificates/mozilla/*.crt"
	// relayTable is the routing table by which TCP to any public address ends at our listeners.
	relayTable = 100
)

// relaySettings last until the page sends others, or its session ends.
type relaySettings struct {
	// Ports that the relay allows. With none, the page has no relay to offer.
	Ports []int `json:"ports"`
	// On is false while the student has yet to agree.
	On bool `json:"on"`
}

type relayState struct {
	// isOffered: the page decides about each name and connection.
	isOffered atomic.Bool
	mu        sync.Mutex
	owner     *session
	listeners []net.Listener
	// accept is nil if the agent has no internet.
	accept func(net.Listener)
}

var relay relayState

func setRelay(c *call) error {
	var settings relaySettings
	if err := c.decode(&settings); err != nil {
		return err
	}
	relay.mu.Lock()
	defer relay.mu.Unlock()
	if relay.accept == nil {
		return failure{"internet.closed", "this agent has no internet"}
	}
	if session := c.session; relay.owner != session {
		relay.owner = session
		context.AfterFunc(session.ctx, func() {
			relay.mu.Lock()
			defer relay.mu.Unlock()
			if relay.owner == session {
				relay.apply(relaySettings{})
			}
		})
	}
	relay.apply(settings)
	return c.reply(nil)
}

// apply does what it can: the usual ports work by name even if all of this fails.
func (r *relayState) apply(settings relaySettings) {
	isOffered := len(settings.Ports) > 0
	var problems []error
	if settings.On {
		problems = append(problems, os.WriteFile(relayFlag, nil, 0o644))
	} else {
		os.Remove(relayFlag) // mostly there is none
	}
	if r.isOffered.Swap(isOffered) != isOffered {
		problems = append(problems, trustPublicRoots(isOffered), inInternet(func() error { return routeAddresses(isOffered) }))
	}
	for _, listener := range r.listeners {
		listener.Close()
	}
	r.listeners = nil
	for _, port := range settings.Ports {
		if slices.Contains(usualPorts, port) {
			continue
		}
		problems = append(problems, inInternet(func() error {
			listener, err := listenForAll(port)
			if err == nil {
				r.listeners = append(r.listeners, listener)
				go r.accept(listener)
			}
			return err
		}))
	}
	if err := errors.Join(problems...); err != nil {
		log.Printf("relay: %v", err)
	}
}

// trustPublicRoots leaves what else is in the bundle, such as a CA that the student has added.
func trustPublicRoots(trust bool) error {
	files, _ := filepath.Glob(publicRoots) // the pattern is valid
	var roots []byte
	for _, file := range files {
		root, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		roots = append(append(roots, root...), '\n')
	}
	bundle, err := os.ReadFile(trustedBundle)
	if err != nil {
		return err
	}
	if bundle = bytes.ReplaceAll(bundle, roots, nil); trust {
		bundle = append(bundle, roots...)
	}
	if err := os.WriteFile(trustedBundle+".new", bundle, 0o644); err != nil {
		return err
	}
	return os.Rename(trustedBundle+".new", trustedBundle)
}

// These stay unreachable at once, as a container's wrong address or a probe for a metadata service expects. The relay has the
// guard.
var privateRanges = []string{"10.0.0.0/8", "100.64.0.0/10", "169.254.0.0/16", "172.16.0.0/12", "192.168.0.0/16"}

// routeAddresses, in the namespace, is for clients that connect to an address and not to a name.
func routeAddresses(on bool) error {
	rule := netlink.NewRule()
	rule.Table, rule.IifName, rule.IPProto = relayTable, insideLink, syscall.IPPROTO_TCP
	if !on {
		return netlink.RuleDel(rule)
	}
	problems := []error{netlink.RouteReplace(localRoute("0.0.0.0/0", relayTable))}
	for _, private := range privateRanges {
		problems = append(problems, netlink.RouteReplace(&netlink.Route{Dst: network(private), Table: relayTable, Type: syscall.RTN_THROW}))
	}
	return errors.Join(append(problems, netlink.RuleAdd(rule))...)
}

func (r *relayState) listensOn(port int) bool {
	if slices.Contains(usualPorts, port) || port == namePort {
		return true
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.ContainsFunc(r.listeners, func(listener net.Listener) bool { return listener.Addr().(*net.TCPAddr).Port == port })
}
