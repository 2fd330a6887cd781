package main

import (
	"encoding/json"
	"io"
	"net"
	"sync"
	"time"
)

const (
	// A free sandbox that no gateway watches is an orphan. A restart of the gateway takes less.
	orphanAfter = 2 * time.Minute
	// How long before a limit the page is warned, but at most half of the limit.
	warnAhead = 5 * time.Minute
)

type claim struct {
	Owner string `json:"owner"`
	Guest string `json:"guest"`
	// Milliseconds since 1970.
	Since int64 `json:"since"`
}

type expiry struct {
	limit string
	at    time.Time
}

type sandbox struct {
	options  options
	now      func() time.Time
	internet io.Writer
	done     chan struct{}

	mu      sync.Mutex
	changed *sync.Cond
	report  json.RawMessage
	claim   *claim
	// Milliseconds for "idle", "hidden" and "total", and since when each counts. "hidden" does not while a page is visible.
	limits       map[string]int64
	since        map[string]time.Time
	warning      expiry
	watchers     int
	lastWatched  time.Time
	page         *pageStream
	internetConn net.Conn
	// Why it has ended.
	ended string
}

func newSandbox(o options, agent, internet io.ReadWriter, now func() time.Time) *sandbox {
	s := &sandbox{options: o, now: now, internet: internet, done: make(chan struct{}), lastWatched: now()}
	s.changed = sync.NewCond(&s.mu)
	go s.readAgent(agent)
	go s.writeAgent(agent)
	go s.readInternet(internet)
	return s
}

// change runs work under the lock, and wakes all who wait.
func (s *sandbox) change(work func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	work()
	s.changed.Broadcast()
}

// await runs attempt under the lock, now and after each change, until it succeeds.
func (s *sandbox) await(attempt func() bool) {
	s.change(func() {
		for !attempt() {
			s.changed.Wait()
		}
	})
}

func (s *sandbox) setReport(report json.RawMessage) { s.change(func() { s.report = report }) }

func (s *sandbox) end(reason string) { s.change(func() { s.endLocked(reason) }) }

func (s *sandbox) endLocked(reason string) {
	if s.ended == "" {
		s.ended = reason
		close(s.done)
	}
}

// tick applies the time limits, and tells whether the sandbox still runs.
func (s *sandbox) tick() (running bool) {
	s.change(func() {
		s.applyLimits()
		running = s.ended == ""
	})
	return running
}

func (s *sandbox) applyLimits() {
	now := s.now()
	if s.claim == nil && s.watchers == 0 && now.Sub(s.lastWatched) >= orphanAfter {
		s.endLocked("gone")
	}
	s.warning = expiry{}
	for _, name := range []string{"total", "hidden", "idle"} {
		since, counts := s.since[name]
		limit := time.Duration(s.limits[name]) * time.Millisecond
		at := since.Add(limit)
		if counts && at.Sub(now) <= min(warnAhead, limit/2) && (s.warning.limit == "" || at.Before(s.warning.at)) {
			s.warning = expiry{name, at}
		}
	}
	if s.warning.limit != "" && !now.Before(s.warning.at) {
		s.endLocked(s.warning.limit)
	}
}

func (s *sandbox) setHidden(hidden bool) {
	if _, was := s.since["hidden"]; !hidden {
		delete(s.since, "hidden")
	} else if !was {
		s.since["hidden"] = s.now()
	}
}
