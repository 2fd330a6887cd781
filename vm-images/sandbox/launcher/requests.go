package main

import (
	"bytes"
	"io"
	"net"
	"time"
)

// request is the first frame of a gateway's connection.
type request struct {
	Op           string
	Owner, Guest string
	// "claim"
	Limits map[string]int64
	// "page"
	Stream   string
	ResumeAt *int64
	// "internet": the sandbox ends with this connection
	Sole bool
	// "end"
	Reason string
}

func (s *sandbox) accept(listener net.Listener) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			s.end("gone")
			return
		}
		go s.serve(conn)
	}
}

func (s *sandbox) serve(conn net.Conn) {
	defer conn.Close()
	var r request
	if _, err := readFrame(conn, &r); err != nil {
		return
	}
	var isOwner bool
	var status []byte
	s.change(func() {
		// the first claim wins, and a sandbox never has a second owner
		if r.Op == "claim" && s.claim == nil && s.ended == "" {
			now := s.now()
			s.claim, s.limits = &claim{r.Owner, r.Guest, now.UnixMilli()}, r.Limits
			s.since = map[string]time.Time{"idle": now, "hidden": now, "total": now}
		}
		isOwner = s.claim != nil && s.claim.Owner == r.Owner && s.claim.Guest == r.Guest && s.report != nil
		status = s.status()
	})
	switch {
	case r.Op == "watch":
		s.watch(conn)
	case r.Op == "claim":
		conn.Write(status)
	case r.Op == "page" && isOwner:
		s.servePage(conn, r)
	case r.Op == "internet" && isOwner:
		s.serveInternet(conn, r)
	case r.Op == "end" && isOwner:
		s.end(r.Reason)
		conn.Write(status)
	default:
		conn.Write(endedFrame("gone"))
	}
}

func (s *sandbox) status() []byte {
	return jsonFrame(fields{"version": version, "spec": s.options.spec, "memory": s.options.memory, "report": s.report, "claim": s.claim})
}

func endedFrame(reason string) []byte { return jsonFrame(fields{"kind": "ended", "reason": reason}) }

// watch sends the status now and whenever it changes.
func (s *sandbox) watch(conn net.Conn) {
	closed := false
	s.change(func() { s.watchers++ })
	go func() {
		io.Copy(io.Discard, conn)
		s.change(func() { closed, s.watchers, s.lastWatched = true, s.watchers-1, s.now() })
	}()
	var sent, status []byte
	for {
		over := false
		s.await(func() bool {
			status, over = s.status(), closed || s.ended != ""
			return over || !bytes.Equal(status, sent)
		})
		if over {
			return
		}
		conn.Write(status)
		sent = status
	}
}

// serveInternet joins the connection to the second agent, in place of the previous one. No frames follow the reply.
func (s *sandbox) serveInternet(conn net.Conn, r request) {
	conn.Write(jsonFrame(fields{"kind": "attached"}))
	s.change(func() {
		if s.internetConn != nil {
			s.internetConn.Close()
		}
		s.internetConn = conn
		if r.Sole {
			s.setHidden(false)
		}
	})
	io.Copy(s.internet, conn)
	if r.Sole {
		s.end("gone")
	}
}

// readInternet drops what no gateway takes: the next one opens a new session with the agent.
func (s *sandbox) readInternet(agent io.Reader) {
	buffer := make([]byte, messageBytes)
	for {
		n, err := agent.Read(buffer)
		if err != nil {
			return
		}
		s.mu.Lock()
		conn := s.internetConn
		s.mu.Unlock()
		if conn != nil {
			conn.Write(buffer[:n])
		}
	}
}
