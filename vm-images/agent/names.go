package main

import (
	"net/netip"
	"strings"
	"sync"
)

// Each name outside .lab has an address of its own in this range, so a connection's destination tells which host is meant,
// whatever the protocol. The real address is the relay's business, and may be known only to a proxy.
var namedRange = netip.MustParsePrefix("198.19.0.0/20")

// addressBook hands out the range in a circle: after 4,094 names, the oldest loses its address.
type addressBook struct {
	mu        sync.Mutex
	last      netip.Addr
	addresses map[string]netip.Addr
	names     map[netip.Addr]string
}

var book = newAddressBook()

func newAddressBook() *addressBook {
	return &addressBook{last: namedRange.Addr(), addresses: map[string]netip.Addr{}, names: map[netip.Addr]string{}}
}

// isOwnName tells the sandbox's own hosts, such as python.lab.
func isOwnName(name string) bool { return strings.HasSuffix(name, ".lab") }

func (b *addressBook) addressOf(name string) netip.Addr {
	if isOwnName(name) {
		return netip.AddrFrom4([4]byte(internetAddress.To4()))
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if address, known := b.addresses[name]; known {
		return address
	}
	if b.last = b.last.Next(); !namedRange.Contains(b.last.Next()) {
		b.last = namedRange.Addr().Next()
	}
	delete(b.addresses, b.names[b.last])
	b.addresses[name], b.names[b.last] = b.last, name
	return b.last
}

// hostAt gives the name that has this address, or else the address itself.
func (b *addressBook) hostAt(address netip.Addr) string {
	b.mu.Lock()
	defer b.mu.Unlock()
	if name, known := b.names[address]; known {
		return name
	}
	return address.String()
}
