// Package lan is a network inside one process, for tests: real programs talk over it, and the test cuts its cables and kills its machines.
package lan

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"sync"
	"time"
)

// keepAlive is how long TCP takes to give up a dead connection with Go's defaults: 15 s of silence, then nine probes 15 s apart.
const keepAlive = 150 * time.Second

// A LAN connects machines by name.
type LAN struct {
	mutex    sync.Mutex
	machines map[string]*machine
	cut      map[[2]string]bool
	changed  chan struct{} // closed when a cable or a machine has changed
}

type machine struct {
	handler http.Handler
	ctx     context.Context // ends when the machine is killed
	kill    context.CancelFunc
	work    sync.WaitGroup // requests that it is working on
}

// New network without machines.
func New() *LAN {
	return &LAN{machines: map[string]*machine{}, cut: map[[2]string]bool{}, changed: make(chan struct{})}
}

// Start a machine that answers with the handler.
func (l *LAN) Start(name string, handler http.Handler) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	ctx, kill := context.WithCancel(context.Background())
	l.machines[name] = &machine{handler: handler, ctx: ctx, kill: kill}
	l.tell()
}

// Kill a machine. From now on nothing leaves it and nothing reaches it; Kill returns when it has stopped working on requests.
func (l *LAN) Kill(name string) {
	l.mutex.Lock()
	killed := l.machines[name]
	delete(l.machines, name)
	l.tell()
	l.mutex.Unlock()
	if killed != nil {
		killed.kill()
		killed.work.Wait()
	}
}

// Cut the cable between two machines, or mend it. What is under way on it is lost.
func (l *LAN) Cut(one, other string, cut bool) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.cut[[2]string{one, other}], l.cut[[2]string{other, one}] = cut, cut
	l.tell()
}

func (l *LAN) tell() {
	close(l.changed)
	l.changed = make(chan struct{})
}

// Client of a machine, or of somebody outside, who has cables to all until they are cut.
func (l *LAN) Client(from string) *http.Client {
	return &http.Client{Transport: port{l, from}}
}

type port struct {
	lan  *LAN
	from string
}

func (p port) RoundTrip(request *http.Request) (*http.Response, error) {
	var body []byte
	if request.Body != nil {
		body, _ = io.ReadAll(request.Body)
		request.Body.Close()
	}
	to := request.URL.Hostname()
	var target *machine // the one that has got the request
	done := make(chan *http.Response, 1)
	for {
		p.lan.mutex.Lock()
		now, cut, changed := p.lan.machines[to], p.lan.cut[[2]string{p.from, to}], p.lan.changed
		if target == nil && now != nil && !cut {
			target = now
			target.work.Add(1)
			go func() {
				defer target.work.Done()
				done <- target.serve(request, body, p.from)
			}()
		}
		p.lan.mutex.Unlock()
		switch {
		case cut:
			// Nobody says that a cable is cut. There is just no answer.
			select {
			case <-request.Context().Done():
				return nil, request.Context().Err()
			case <-time.After(keepAlive):
				return nil, errors.New("connection timed out")
			}
		case now == nil || now != target:
			return nil, errors.New("connection refused")
		}
		select {
		case response := <-done:
			response.Request = request
			return response, nil
		case <-changed:
		case <-request.Context().Done():
			return nil, request.Context().Err()
		}
	}
}

func (m *machine) serve(request *http.Request, body []byte, from string) *http.Response {
	ctx, cancel := context.WithCancel(request.Context())
	defer cancel()
	defer context.AfterFunc(m.ctx, cancel)()
	received := httptest.NewRequest(request.Method, request.URL.RequestURI(), bytes.NewReader(body)).WithContext(ctx)
	received.RemoteAddr = from + ":1"
	recorder := httptest.NewRecorder()
	m.handler.ServeHTTP(recorder, received)
	return recorder.Result()
}
