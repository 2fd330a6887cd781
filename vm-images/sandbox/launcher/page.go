package main

import (
	"io"
	"math"
	"net"
)

// Unacknowledged bytes in each direction.
const window = 1 << 20

// pageStream is the other end of a page's ResumableStream (src/machine/remote). Positions count bytes since its start.
type pageStream struct {
	id         string
	reattached bool
	conn       net.Conn // nil while the page is away

	output             []byte // from acknowledged on
	acknowledged, sent int64

	input                    []byte // not yet passed to the agent
	received, read, reported int64
}

func (s *sandbox) readAgent(agent io.Reader) {
	buffer := make([]byte, messageBytes)
	for {
		n, err := agent.Read(buffer)
		if err != nil {
			return
		}
		s.await(func() bool {
			if p := s.page; p != nil {
				if len(p.output)+n > window {
					return false
				}
				p.output = append(p.output, buffer[:n]...)
			}
			return true
		})
	}
}

func (s *sandbox) writeAgent(agent io.Writer) {
	for {
		var p *pageStream
		var input []byte
		s.await(func() bool {
			if p = s.page; p != nil {
				input, p.input = p.input, nil
			}
			return len(input) > 0
		})
		if _, err := agent.Write(input); err != nil {
			return
		}
		s.change(func() { p.read += int64(len(input)) })
	}
}

func (s *sandbox) servePage(conn net.Conn, r request) {
	var p *pageStream
	var reply []byte
	s.change(func() { p, reply = s.attach(conn, r) })
	conn.Write(reply)
	if p == nil {
		return
	}
	go func() {
		for s.receive(conn, p) == nil {
		}
		conn.Close()
		s.change(func() {
			if s.page.conn == conn {
				p.conn = nil
				s.setHidden(true)
			}
		})
	}()
	s.send(conn, p)
}

// attach resumes a stream or begins another. It returns none if the reply is a refusal.
func (s *sandbox) attach(conn net.Conn, r request) (*pageStream, []byte) {
	if s.page == nil || s.page.id != r.Stream {
		if r.ResumeAt != nil {
			return nil, endedFrame("taken-over")
		}
		s.page = &pageStream{id: r.Stream, reattached: s.page != nil}
		s.since["idle"] = s.now() // somebody has loaded the page
	}
	p, from := s.page, int64(0)
	if r.ResumeAt != nil {
		from = *r.ResumeAt
	}
	if from < p.acknowledged || from > p.acknowledged+int64(len(p.output)) {
		return nil, endedFrame("bad-message")
	}
	if p.conn != nil {
		p.conn.Close()
	}
	p.conn, p.sent, p.reported = conn, from, p.read
	ready := jsonFrame(fields{"kind": "ready", "resumeAt": p.received, "reattached": p.reattached})
	return p, append(ready, ackFrame(p.read)...) // the last one may be lost
}

func ackFrame(read int64) []byte { return jsonFrame(fields{"kind": "ack", "read": read}) }

func (s *sandbox) receive(conn net.Conn, p *pageStream) error {
	var message struct {
		Kind   string
		Read   int64
		Hidden bool
	}
	data, err := readFrame(conn, &message)
	if err != nil {
		return err
	}
	s.change(func() {
		switch {
		case s.page.conn != conn: // late; a page that resumes sends it again
		case data != nil && p.received+int64(len(data))-p.reported <= window:
			p.input = append(p.input, data...)
			p.received += int64(len(data))
		case message.Kind == "ack" && message.Read >= p.acknowledged && message.Read <= p.sent:
			p.output, p.acknowledged = p.output[message.Read-p.acknowledged:], message.Read
		case message.Kind == "activity":
			s.since["idle"] = s.now()
		case message.Kind == "visibility":
			s.setHidden(message.Hidden)
		default:
			err = errProtocol
		}
	})
	return err
}

// send derives each frame from the state, so nothing queues up for a gateway that does not read.
func (s *sandbox) send(conn net.Conn, p *pageStream) {
	var warned expiry
	for last := false; !last; {
		var next []byte
		s.await(func() bool {
			unsent := p.output[p.sent-p.acknowledged:]
			switch {
			case s.ended != "":
				next, last = endedFrame(s.ended), true
			case s.page != p:
				next, last = endedFrame("taken-over"), true
			case p.conn != conn:
				last = true
			case warned != s.warning:
				warned, next = s.warning, jsonFrame(fields{"kind": "extended"})
				if warned.limit != "" {
					seconds := max(0, math.Floor(warned.at.Sub(s.now()).Seconds()))
					next = jsonFrame(fields{"kind": "expiring", "limit": warned.limit, "seconds": seconds})
				}
			case p.read-p.reported >= messageBytes:
				p.reported, next = p.read, ackFrame(p.read)
			case len(unsent) > 0:
				piece := unsent[:min(len(unsent), messageBytes)]
				p.sent, next = p.sent+int64(len(piece)), frame(frameData, piece)
			default:
				return false
			}
			return true
		})
		if _, err := conn.Write(next); err != nil {
			return
		}
	}
}
