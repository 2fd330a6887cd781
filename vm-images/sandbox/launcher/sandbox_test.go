package main

import (
	"fmt"
	"io"
	"net"
	"testing"
	"time"
)

type fixture struct {
	*testing.T
	s     *sandbox
	agent net.Conn
	clock time.Time // under the sandbox's lock
}

func pipe(t *testing.T) (net.Conn, net.Conn) {
	ours, theirs := net.Pipe()
	ours.SetDeadline(time.Now().Add(time.Minute))
	t.Cleanup(func() { ours.Close() })
	return ours, theirs
}

func free(t *testing.T) *fixture {
	agent, inner := pipe(t)
	_, internet := pipe(t)
	f := &fixture{T: t, agent: agent, clock: time.UnixMilli(1000)}
	f.s = newSandbox(options{spec: "spec"}, inner, internet, func() time.Time { return f.clock })
	f.s.setReport([]byte("{}"))
	return f
}

func claimed(t *testing.T) *fixture {
	f := free(t)
	const minute = 60_000
	f.expect(f.open(fields{"op": "claim", "owner": "ada", "limits": fields{"idle": 60 * minute, "hidden": 30 * minute, "total": 100 * minute}}), nil)
	return f
}

func (f *fixture) open(request fields) net.Conn {
	ours, theirs := pipe(f.T)
	go f.s.serve(theirs)
	ours.Write(jsonFrame(request))
	return ours
}

func (f *fixture) page(stream string, resumeAt any, ready fields) net.Conn {
	conn := f.open(fields{"op": "page", "owner": "ada", "stream": stream, "resumeAt": resumeAt})
	f.expect(conn, ready)
	f.expect(conn, fields{"kind": "ack"})
	return conn
}

// expect compares the named fields of the next frame. "data" is the payload of a data frame.
func (f *fixture) expect(conn net.Conn, want fields) {
	f.Helper()
	got := fields{}
	data, err := readFrame(conn, &got)
	got["data"] = string(data)
	for name := range want {
		if err != nil || fmt.Sprint(got[name]) != fmt.Sprint(want[name]) {
			f.Fatalf("got %v (%v), want %v", got, err, want)
		}
	}
}

// say returns when the message has been handled, which a byte that follows it to the agent shows.
func (f *fixture) say(conn net.Conn, message fields) {
	conn.Write(append(jsonFrame(message), frame(frameData, []byte{0})...))
	f.agent.Read(make([]byte, 1))
}

func (f *fixture) pass(minutes time.Duration) bool {
	f.s.change(func() { f.clock = f.clock.Add(minutes * time.Minute) })
	return f.s.tick()
}

func TestOnlyTheFirstClaimCounts(t *testing.T) {
	f := claimed(t)
	f.expect(f.open(fields{"op": "claim", "owner": "bob"}), fields{"claim": fields{"owner": "ada", "guest": "", "since": 1000}})
	for _, op := range []string{"page", "internet", "end"} {
		f.expect(f.open(fields{"op": op, "owner": "bob", "reason": "restarted"}), fields{"reason": "gone"})
	}
	if !f.pass(0) {
		t.Fatal("a stranger ended it")
	}
}

func TestAStreamResumesUntilAnotherBegins(t *testing.T) {
	f := claimed(t)
	first := f.page("one", nil, fields{"reattached": false})
	f.say(first, fields{"kind": "activity"})
	f.agent.Write([]byte("seenlost"))
	f.expect(first, fields{"data": "seenlost"})
	second := f.page("one", 4, fields{"resumeAt": 1})
	f.expect(second, fields{"data": "lost"})
	f.expect(f.open(fields{"op": "page", "owner": "ada", "stream": "one", "resumeAt": 9}), fields{"reason": "bad-message"})
	f.page("two", nil, fields{"reattached": true, "resumeAt": 0})
	f.expect(second, fields{"reason": "taken-over"})
	f.expect(f.open(fields{"op": "page", "owner": "ada", "stream": "one", "resumeAt": 8}), fields{"reason": "taken-over"})
}

func TestAPageThatBreaksTheWindowIsDropped(t *testing.T) {
	for _, message := range [][]byte{frame(frameData, make([]byte, messageBytes)), jsonFrame(fields{"kind": "ack", "read": 5})} {
		conn := claimed(t).page("one", nil, nil)
		for range window/messageBytes + 1 {
			conn.Write(message)
		}
		if _, err := io.ReadAll(conn); err != nil {
			t.Fatal(err)
		}
	}
}

func TestOnlyActivityDefersTheIdleLimit(t *testing.T) {
	f := claimed(t)
	conn := f.page("one", nil, nil)
	f.say(conn, fields{"kind": "visibility", "hidden": false})
	f.pass(54)
	conn = f.page("one", 0, nil)
	f.say(conn, fields{"kind": "ack"})
	f.pass(1)
	f.expect(conn, fields{"kind": "expiring", "limit": "idle", "seconds": 300})
	f.say(conn, fields{"kind": "activity"})
	f.pass(0)
	f.expect(conn, fields{"kind": "extended"})
	f.pass(44)
	f.expect(conn, fields{"limit": "total", "seconds": 60})
	f.say(conn, fields{"kind": "activity"})
	f.pass(1)
	f.expect(conn, fields{"reason": "total"})
}

func TestAClosedPageCountsAsHidden(t *testing.T) {
	f := claimed(t)
	conn := f.page("one", nil, nil)
	f.say(conn, fields{"kind": "visibility", "hidden": false})
	f.pass(10)
	conn.Close()
	f.s.await(func() bool { return f.s.page.conn == nil })
	if !f.pass(29) || f.pass(1) || f.s.ended != "hidden" {
		t.Fatalf("ended: %q", f.s.ended)
	}
}

func TestAFreeSandboxEndsWithoutAGateway(t *testing.T) {
	f := free(t)
	conn := f.open(fields{"op": "watch"})
	f.expect(conn, fields{"spec": "spec", "claim": nil})
	f.pass(1000)
	conn.Close()
	f.s.await(func() bool { return f.s.watchers == 0 })
	if !f.pass(1) || f.pass(1) {
		t.Fatal("it must end after two minutes")
	}
}
