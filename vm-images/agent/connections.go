package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"encoding/json"
	"io"
	"log"
	"net"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"github.com/hashicorp/yamux"
)

// The guest's TCP connections to its internet. One ends in our web server (web.go), unless the page has a relay and takes it:
// then its bytes pass unread, TLS included.

// connectionLimit bounds the connections of a port; the rest wait to be accepted. The page takes as many streams.
const connectionLimit = 256

// noteTimeout bounds the wait for the page to leave a note in the terminal.
const noteTimeout = 5 * time.Second

// guestConn is an accepted connection.
type guestConn struct {
	*net.TCPConn
	release func()
	// hasRequest is for the web server's goroutine.
	hasRequest bool
}

func (c *guestConn) Close() error {
	c.release()
	return c.TCPConn.Close()
}

// reset tells the client that the connection has failed, where Close would pass for the end of the data.
func (c *guestConn) reset() {
	c.SetLinger(0)
	c.Close()
}

func endpointOf(address net.Addr) netip.AddrPort {
	endpoint := address.(*net.TCPAddr).AddrPort()
	return netip.AddrPortFrom(endpoint.Addr().Unmap(), endpoint.Port())
}

// connections is the web server's listener too.
type connections struct {
	link *link
	// nil if the image's authority cannot be read.
	secure *tls.Config
	web    chan net.Conn
}

func (cs *connections) Accept() (net.Conn, error) { return <-cs.web, nil }
func (cs *connections) Close() error              { return nil }
func (cs *connections) Addr() net.Addr            { return &net.TCPAddr{IP: internetAddress} }

func (cs *connections) accept(listener net.Listener) {
	slots := make(chan struct{}, connectionLimit)
	for {
		slots <- struct{}{}
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		go cs.serve(&guestConn{TCPConn: conn.(*net.TCPConn), release: sync.OnceFunc(func() { <-slots })})
	}
}

func (cs *connections) serve(conn *guestConn) {
	to := endpointOf(conn.LocalAddr())
	isWeb := to.Port() == 80 || to.Port() == 443
	if !isOwnAddress(to.Addr()) && (!isWeb || relay.isOffered.Load()) {
		question := map[string]any{"op": "connect", "host": book.hostAt(to.Addr()), "port": to.Port(), "from": "guest"}
		if isWeb {
			question["from"] = originOf(endpointOf(conn.RemoteAddr()), to)
		}
		var answer struct {
			Relayed bool `json:"relayed"`
		}
		// without a time limit: the student may be reading the question
		stream, input, err := cs.link.ask(question, &answer, time.Time{})
		if err != nil {
			conn.reset()
			return
		}
		if answer.Relayed {
			splice(conn, stream, input)
			return
		}
		stream.Close()
	}
	switch {
	case to.Port() == 80:
		cs.web <- conn
	case to.Port() == 443 && cs.secure != nil:
		cs.web <- tls.Server(conn, cs.secure)
	default:
		conn.reset()
	}
}

// splice sends frames and receives raw bytes. The end frame is the client's half-close. This yamux cannot reset a stream, so
// closing it before the page does stands for that.
func splice(conn *guestConn, stream *yamux.Stream, input io.Reader) {
	sent := make(chan struct{})
	go func() {
		defer close(sent)
		if sendBody(&frameWriter{to: stream}, conn) != nil {
			stream.SetReadDeadline(time.Unix(1, 0))
		}
	}()
	// without io.Copy's shortcuts, which take smaller pieces: each write is a trip through the guest's network stack
	_, err := io.CopyBuffer(struct{ io.Writer }{conn}, struct{ io.Reader }{input}, make([]byte, 64<<10))
	if err == nil && !stream.Session().IsClosed() {
		conn.CloseWrite()
	} else {
		stream.SetWriteDeadline(time.Unix(1, 0))
		conn.reset()
	}
	<-sent
	conn.Close()
	stream.Close()
}

func (cs *connections) serveWeb() {
	server := &http.Server{Handler: webHandler{cs.link}, ConnState: cs.follow, ReadHeaderTimeout: headerTimeout, IdleTimeout: idleTimeout, ErrorLog: log.New(discard{}, "", 0)}
	log.Printf("internet: web server ended: %v", server.Serve(cs))
}

// follow reports a connection that ends before its first request, as it does if the client does not trust our authority.
func (cs *connections) follow(accepted net.Conn, state http.ConnState) {
	if secure, ok := accepted.(*tls.Conn); ok {
		accepted = secure.NetConn()
	}
	conn := accepted.(*guestConn)
	conn.hasRequest = conn.hasRequest || state == http.StateActive
	if state == http.StateClosed && !conn.hasRequest {
		cs.reportFailure(endpointOf(conn.LocalAddr()))
	}
}

func (cs *connections) reportFailure(to netip.AddrPort) {
	if !isOwnAddress(to.Addr()) {
		// without a page, nobody is left to tell
		cs.link.askBriefly(map[string]any{"op": "failed", "host": book.hostAt(to.Addr()), "port": to.Port()}, &struct{}{}, noteTimeout)
	}
}

// ask opens a stream to the page, sends one line, and reads one into answer. The caller closes the stream.
func (l *link) ask(question map[string]any, answer any, deadline time.Time) (*yamux.Stream, io.Reader, error) {
	session := l.current()
	if session == nil {
		return nil, nil, context.Canceled
	}
	stream, err := session.mux.OpenStream()
	if err != nil {
		return nil, nil, err
	}
	stream.SetDeadline(deadline)
	input := bufio.NewReader(stream)
	var line []byte
	if err = json.NewEncoder(stream).Encode(question); err == nil {
		line, err = readLine(input, headerLimit)
	}
	if err == nil {
		err = decodeAnswer(line, answer)
	}
	if err != nil {
		stream.Close()
		return nil, nil, err
	}
	return stream, input, nil
}

func (l *link) askBriefly(question map[string]any, answer any, timeout time.Duration) error {
	stream, _, err := l.ask(question, answer, time.Now().Add(timeout))
	if err != nil {
		return err
	}
	return stream.Close()
}

func decodeAnswer(line []byte, answer any) error {
	var refusal struct {
		Error *failure `json:"error"`
	}
	if json.Unmarshal(line, &refusal) == nil && refusal.Error != nil {
		return *refusal.Error
	}
	return json.Unmarshal(line, answer)
}

type discard struct{}

func (discard) Write(p []byte) (int, error) { return len(p), nil }
