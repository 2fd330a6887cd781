package main

import (
	"encoding/binary"
	"io"
	"log"
	"net"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/dns/dnsmessage"
)

// nameServer gives every name with a dot an address (names.go), unless the relay knows that there is no such host. A single
// label is a container's or a host's name, which is for the engine's own name server: here it does not exist, so that a wrong
// one fails as it should.
type nameServer struct{ exists func(name string) bool }

const (
	packetBytes   = 1500
	answerSeconds = 60
	streamTimeout = 30 * time.Second
	streamLimit   = 32
	queryLimit    = 64
	// Well within a resolver's five seconds. A slower name gets its address, and the connection shows whether it exists.
	lookUpTimeout = 2 * time.Second
)

func (l *link) exists(name string) bool {
	if isOwnName(name) || !relay.isOffered.Load() {
		return true
	}
	var answer struct {
		Exists bool `json:"exists"`
	}
	return l.askBriefly(map[string]any{"op": "resolve", "host": name}, &answer, lookUpTimeout) != nil || answer.Exists
}

func (n *nameServer) servePackets(conn net.PacketConn) {
	slots := make(chan struct{}, queryLimit)
	for {
		buffer := make([]byte, packetBytes)
		count, from, err := conn.ReadFrom(buffer)
		if err != nil {
			log.Printf("internet: name server ended: %v", err)
			return
		}
		slots <- struct{}{}
		go func() {
			defer func() { <-slots }()
			if answer := n.answerQuery(buffer[:count]); answer != nil {
				conn.WriteTo(answer, from)
			}
		}()
	}
}

func (n *nameServer) serveStreams(listener net.Listener) {
	slots := make(chan struct{}, streamLimit)
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		slots <- struct{}{}
		go func() {
			defer func() { conn.Close(); <-slots }()
			n.serveStream(conn)
		}()
	}
}

func (n *nameServer) serveStream(conn net.Conn) {
	for {
		conn.SetDeadline(time.Now().Add(streamTimeout))
		var length [2]byte
		if _, err := io.ReadFull(conn, length[:]); err != nil {
			return
		}
		query := make([]byte, binary.BigEndian.Uint16(length[:]))
		if _, err := io.ReadFull(conn, query); err != nil {
			return
		}
		answer := n.answerQuery(query)
		if answer == nil {
			return
		}
		if _, err := conn.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(answer))), answer...)); err != nil {
			return
		}
	}
}

// answerQuery gives nil for what is no query at all.
func (n *nameServer) answerQuery(query []byte) []byte {
	var parser dnsmessage.Parser
	asked, err := parser.Start(query)
	if err != nil || asked.Response {
		return nil
	}
	header := dnsmessage.Header{ID: asked.ID, Response: true, OpCode: asked.OpCode, Authoritative: true, RecursionDesired: asked.RecursionDesired, RecursionAvailable: true}
	question, err := parser.Question()
	name := strings.ToLower(strings.TrimSuffix(question.Name.String(), "."))
	switch {
	case err != nil:
		header.RCode = dnsmessage.RCodeFormatError
	case asked.OpCode != 0:
		header.RCode = dnsmessage.RCodeNotImplemented
	case !isOutsideName(name) || (question.Type == dnsmessage.TypeA && !n.exists(name)):
		header.RCode = dnsmessage.RCodeNameError
	}
	// A builder's steps fail only for wrong order or names that were parsed above.
	builder := dnsmessage.NewBuilder(make([]byte, 0, 512), header)
	builder.EnableCompression()
	if err == nil {
		builder.StartQuestions()
		builder.Question(question)
		if header.RCode == dnsmessage.RCodeSuccess && question.Type == dnsmessage.TypeA {
			builder.StartAnswers()
			builder.AResource(dnsmessage.ResourceHeader{Name: question.Name, Class: dnsmessage.ClassINET, TTL: answerSeconds}, dnsmessage.AResource{A: book.addressOf(name).As4()})
		}
	}
	answer, err := builder.Finish()
	if err != nil {
		return nil
	}
	return answer
}

// Domains that never name a host of the outside.
var nowhere = []string{"arpa", "localhost", "local", "internal", "invalid", "test", "onion"}

func isOutsideName(name string) bool {
	labels := strings.Split(name, ".")
	return len(labels) > 1 && !slices.Contains(nowhere, labels[len(labels)-1])
}
