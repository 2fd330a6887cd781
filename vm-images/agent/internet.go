package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net"
	"net/netip"
	"os"
	"runtime"
	"strconv"
	"syscall"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netns"
	"golang.org/x/net/ipv4"
)

// The sandbox's internet: a network namespace of its own, so that the student's ports stay free in the guest. Names resolve
// to its addresses (dns.go), and connections to those go to the page (connections.go). It is at the end of the guest's default
// route, so containers reach it through the engine's masquerade. Without a relay (relay.go), every other address is
// unreachable at once, not after a timeout.
const (
	internetName = "internet"
	guestLink    = "internet0"
	insideLink   = "guest0"
	prefixBits   = 30
	namePort     = 53
)

var (
	guestAddress    = net.IPv4(198, 18, 0, 1)
	internetAddress = net.IPv4(198, 18, 0, 2)
	// ssh, http, https and git. They are open without a relay too, so that the page's note comes before the client's failure.
	usualPorts = []int{22, 80, 443, 9418}
)

func isOwnAddress(address netip.Addr) bool { return internetAddress.Equal(address.AsSlice()) }

// startInternet answers from now on. authorityFolder: where the image's certificate authority is.
func startInternet(link *link, authorityFolder string) error {
	sockets, err := listenInside()
	if err != nil {
		return err
	}
	all := &connections{link: link, web: make(chan net.Conn)}
	authority, err := readAuthority(authorityFolder)
	if err == nil {
		all.secure = authority.config()
		err = os.WriteFile(javaTrustStore, authority.keyStore(), 0o644)
	}
	relay.accept = all.accept
	names := &nameServer{exists: link.exists}
	go names.servePackets(sockets.packets)
	go names.serveStreams(sockets.streams)
	go all.serveWeb()
	for _, listener := range sockets.usual {
		go all.accept(listener)
	}
	if sockets.attempts != nil {
		go all.reportRefusals(sockets.attempts)
	}
	return err
}

type internetSockets struct {
	packets  net.PacketConn
	streams  net.Listener
	usual    []net.Listener
	attempts *ipv4.RawConn
}

// inInternet runs work on a thread that is in the namespace meanwhile.
func inInternet(work func() error) error {
	runtime.LockOSThread()
	home, err := netns.Get()
	if err != nil {
		runtime.UnlockOSThread()
		return err
	}
	defer home.Close()
	if err = netns.Set(internetNamespace); err == nil {
		err = work()
	}
	if back := netns.Set(home); back != nil {
		return errors.Join(err, back) // the thread ends with its goroutine
	}
	runtime.UnlockOSThread()
	return err
}

var internetNamespace netns.NsHandle

// listenInside makes namespace, cable and route, and opens the sockets within. Sockets stay where they were opened.
func listenInside() (sockets internetSockets, err error) {
	runtime.LockOSThread()
	home, err := netns.Get()
	if err != nil {
		return sockets, err
	}
	defer home.Close()
	returned := false
	defer func() {
		if returned {
			runtime.UnlockOSThread() // else the thread ends with its goroutine
		}
	}()
	// A namespace left by an agent that died has its sockets closed; it is made anew.
	if old, err := netns.GetFromName(internetName); err == nil {
		old.Close()
		netns.DeleteNamed(internetName)
		if cable, err := netlink.LinkByName(guestLink); err == nil {
			netlink.LinkDel(cable)
		}
	}
	os.MkdirAll("/run/netns", 0o755)
	if internetNamespace, err = netns.NewNamed(internetName); err != nil {
		return sockets, fmt.Errorf("make the namespace: %w", err)
	}
	if err := netns.Set(home); err != nil {
		return sockets, err
	}
	returned = true
	if err := connectGuest(internetNamespace); err != nil {
		return sockets, err
	}
	err = inInternet(func() error { return errors.Join(connectInside(), sockets.open()) })
	return sockets, err
}

// connectGuest lays the cable, and the guest's default route over it.
func connectGuest(inside netns.NsHandle) error {
	cable := &netlink.Veth{LinkAttrs: netlink.LinkAttrs{Name: guestLink}, PeerName: insideLink, PeerNamespace: netlink.NsFd(inside)}
	if err := netlink.LinkAdd(cable); err != nil {
		return fmt.Errorf("make %s: %w", guestLink, err)
	}
	if err := bringUp(guestLink, guestAddress); err != nil {
		return err
	}
	if err := netlink.RouteReplace(&netlink.Route{LinkIndex: linkIndex(guestLink), Gw: internetAddress}); err != nil {
		return fmt.Errorf("default route: %w", err)
	}
	return nil
}

// connectInside, in the namespace: addresses up; what is for another address is forwarded into "unreachable", which tells the
// sender so.
func connectInside() error {
	if err := bringUp("lo", nil); err != nil {
		return err
	}
	if err := bringUp(insideLink, internetAddress); err != nil {
		return err
	}
	if err := os.WriteFile("/proc/sys/net/ipv4/ip_forward", []byte("1"), 0); err != nil {
		log.Printf("internet: other addresses will time out: %v", err)
	}
	if err := netlink.RouteReplace(&netlink.Route{Dst: network("0.0.0.0/0"), Type: syscall.RTN_UNREACHABLE}); err != nil {
		log.Printf("internet: other addresses will time out: %v", err)
	}
	return netlink.RouteReplace(localRoute(namedRange.String(), syscall.RT_TABLE_LOCAL))
}

// localRoute makes a whole range the namespace's own.
func localRoute(prefix string, table int) *netlink.Route {
	return &netlink.Route{Dst: network(prefix), LinkIndex: linkIndex("lo"), Table: table, Type: syscall.RTN_LOCAL, Scope: netlink.SCOPE_HOST}
}

func network(prefix string) *net.IPNet {
	_, parsed, _ := net.ParseCIDR(prefix) // only constants come here
	return parsed
}

func bringUp(name string, address net.IP) error {
	cable, err := netlink.LinkByName(name)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if address != nil {
		if err := netlink.AddrReplace(cable, &netlink.Addr{IPNet: &net.IPNet{IP: address, Mask: net.CIDRMask(prefixBits, 32)}}); err != nil {
			return fmt.Errorf("address of %s: %w", name, err)
		}
	}
	if err := netlink.LinkSetUp(cable); err != nil {
		return fmt.Errorf("%s up: %w", name, err)
	}
	return nil
}

func linkIndex(name string) int {
	cable, err := netlink.LinkByName(name)
	if err != nil {
		return 0
	}
	return cable.Attrs().Index
}

func (s *internetSockets) open() error {
	nameServer := net.JoinHostPort(internetAddress.String(), strconv.Itoa(namePort))
	problems := make([]error, 2)
	s.packets, problems[0] = net.ListenPacket("udp4", nameServer)
	s.streams, problems[1] = net.Listen("tcp4", nameServer)
	for _, port := range usualPorts {
		listener, err := listenForAll(port)
		s.usual, problems = append(s.usual, listener), append(problems, err)
	}
	if attempts, err := listenForAttempts(); err != nil {
		log.Printf("internet: a refused port will get no note: %v", err)
	} else {
		s.attempts = attempts
	}
	return errors.Join(problems...)
}

// listenForAll takes connections to any address that is routed here. Only a transparent socket may answer from an address that
// is not the namespace's own.
func listenForAll(port int) (net.Listener, error) {
	config := net.ListenConfig{Control: func(_, _ string, socket syscall.RawConn) (err error) {
		socket.Control(func(fd uintptr) { err = syscall.SetsockoptInt(int(fd), syscall.SOL_IP, syscall.IP_TRANSPARENT, 1) })
		return err
	}}
	return config.Listen(context.Background(), "tcp4", ":"+strconv.Itoa(port))
}
