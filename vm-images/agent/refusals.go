package main

import (
	"encoding/binary"
	"errors"
	"net"
	"net/netip"

	"golang.org/x/net/bpf"
	"golang.org/x/net/ipv4"
)

// The kernel refuses a connection to a port on which we do not listen, as it should. We only watch, so that the page can say why.

// listenForAttempts, in the namespace, opens a socket that gets a copy of each SYN.
func listenForAttempts() (*ipv4.RawConn, error) {
	const flagsAt, syn = 13, 0x02
	filter, err := bpf.Assemble([]bpf.Instruction{
		bpf.LoadMemShift{Off: 0}, // the length of the IP header
		bpf.LoadIndirect{Off: flagsAt, Size: 1},
		bpf.JumpIf{Cond: bpf.JumpEqual, Val: syn, SkipFalse: 1},
		bpf.RetConstant{Val: packetBytes},
		bpf.RetConstant{Val: 0},
	})
	conn, notOpen := net.ListenPacket("ip4:tcp", "0.0.0.0")
	if err := errors.Join(err, notOpen); err != nil {
		return nil, err
	}
	raw, err := ipv4.NewRawConn(conn)
	if err != nil {
		return nil, err
	}
	return raw, raw.SetBPF(filter)
}

func (cs *connections) reportRefusals(attempts *ipv4.RawConn) {
	buffer := make([]byte, packetBytes)
	for {
		header, segment, _, err := attempts.ReadFrom(buffer)
		if err != nil {
			return
		}
		if address, ok := netip.AddrFromSlice(header.Dst.To4()); ok && len(segment) >= 4 {
			if port := binary.BigEndian.Uint16(segment[2:]); !relay.listensOn(int(port)) {
				cs.reportFailure(netip.AddrPortFrom(address, port))
			}
		}
	}
}
