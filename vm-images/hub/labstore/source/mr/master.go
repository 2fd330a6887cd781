package mr

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"drydock/labstore/mq"
	"drydock/labstore/wire"
)

// A Master knows who works on what. It does none of the work itself.
type Master struct {
	Input    string
	Output   string
	Piece    int           // bytes of text in one map task
	Patience time.Duration // how long a worker may be silent
	Client   *http.Client
	Topics   *mq.Client // for jobs over a topic

	mutex   sync.Mutex
	workers map[string]*member
	job     *Job
	news    chan struct{} // something has changed: look whether there is something to hand out
	work    sync.WaitGroup
}

// A member is a worker as the master knows it.
type member struct {
	address string
	heard   time.Time
	lost    bool
	task    string // what it works on; "" for nothing
}

type registration struct {
	Name string `json:"name"`
	Port string `json:"port"`
}

var errBusy = errors.New("busy")

// Start a job. Run does the rest.
func (m *Master) Start(order JobOrder, pieces []Piece, offsets []int) (*Job, error) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.job != nil && m.job.State == running {
		return nil, errBusy
	}
	// A job never writes over the result of an earlier one, not even of one before the master was started anew.
	number := 1
	for ; exists(filepath.Join(m.Output, fmt.Sprintf("%s-%d", order.Job, number))); number++ {
	}
	job := newJob(fmt.Sprintf("%s-%d", order.Job, number), order.Job, pieces, order.Reducers)
	job.Topic, job.Offsets = order.Topic, offsets
	if err := os.MkdirAll(filepath.Join(m.Output, job.ID), 0o755); err != nil {
		return nil, fmt.Errorf("the output cannot be written: %w", err)
	}
	m.job = job
	m.tell()
	return job, nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// Run hands out tasks until the context ends.
func (m *Master) Run(ctx context.Context) {
	defer m.work.Wait()
	for ctx.Err() == nil {
		m.mutex.Lock()
		m.removeSilent()
		m.handOut(ctx)
		news, busy := m.changes(), m.job != nil && m.job.State == running
		m.mutex.Unlock()
		// While nothing runs, nothing has to be noticed soon.
		look := m.Patience / 4
		if busy {
			look = m.Patience / 40
		}
		timer := time.NewTimer(look)
		select {
		case <-news:
		case <-timer.C:
		case <-ctx.Done():
		}
		timer.Stop()
	}
}

// changes is a channel that is closed at the next change. Call it, as all below, with the mutex locked.
func (m *Master) changes() chan struct{} {
	if m.news == nil {
		m.news = make(chan struct{})
	}
	return m.news
}

func (m *Master) tell() {
	close(m.changes())
	m.news = nil
}

func (m *Master) handOut(ctx context.Context) {
	if m.job == nil || m.job.State != running {
		return
	}
	idle := 0
	for _, worker := range m.workers {
		if !worker.lost && worker.task == "" {
			idle++
		}
	}
	for _, name := range m.names() {
		worker := m.workers[name]
		if worker.lost || worker.task != "" {
			continue
		}
		task := m.job.next(name, idle)
		if task == nil {
			continue
		}
		limited, cancel := context.WithCancel(ctx)
		attempt := &Attempt{Worker: name, Number: len(task.Attempts) + 1, Started: time.Now(), Outcome: running, cancel: cancel}
		task.State = running
		task.Attempts = append(task.Attempts, attempt)
		worker.task = fmt.Sprintf("%s %d", task.Stage, task.Number)
		job, sources := m.job, slices.Clone(m.job.sources)
		m.work.Add(1)
		go func() {
			defer m.work.Done()
			m.attempt(limited, job, task, attempt, worker.address, sources)
		}()
	}
}

// attempt asks a worker to do a task. The call lasts as long as the work: if the worker dies, it breaks.
func (m *Master) attempt(ctx context.Context, job *Job, task *Task, attempt *Attempt, address string, sources []source) {
	var err error
	var reduced reduceAnswer
	if task.Stage == "map" {
		order := mapOrder{job.ID, job.Function, task.Number, job.reducers, task.piece}
		_, err = wire.Call(ctx, m.Client, "POST", "http://"+address+"/map", order, nil)
	} else {
		order := reduceOrder{job.ID, job.Function, task.Number, sources}
		_, err = wire.Call(ctx, m.Client, "POST", "http://"+address+"/reduce", order, &reduced)
	}
	m.mutex.Lock()
	defer m.mutex.Unlock()
	defer m.tell()
	m.workers[attempt.Worker].task = ""
	switch {
	case err != nil && ctx.Err() != nil: // the master itself has ended the attempt
	case err != nil:
		job.giveUp(task, attempt, lost)
		m.lose(attempt.Worker) // until it registers again
	case len(reduced.Missing) > 0:
		job.giveUp(task, attempt, failed)
		job.loseResults(func(source source) bool { return slices.Contains(reduced.Missing, source) })
	case !job.finish(task, attempt):
	case task.Stage == "map":
		job.sources = append(job.sources, source{task.Number, address})
	default:
		job.Keys += len(reduced.Results)
		if err := writeResults(m.partFile(job, task.Number), reduced.Results); err != nil {
			m.end(job, failed, err.Error())
			return
		}
		if !slices.ContainsFunc(job.Tasks, func(task *Task) bool { return task.Stage == "reduce" && task.State != done }) {
			m.end(job, done, "")
		}
	}
}

func (m *Master) end(job *Job, state, problem string) {
	now := time.Now()
	job.State, job.Error, job.Ended = state, problem, &now
	for _, task := range job.Tasks {
		for _, attempt := range task.Attempts {
			if attempt.Outcome == running {
				attempt.end(late)
			}
		}
	}
}

// removeSilent workers. One that is paused or cut off breaks no connection, it just says nothing.
func (m *Master) removeSilent() {
	for name, worker := range m.workers {
		if !worker.lost && time.Since(worker.heard) > m.Patience {
			m.lose(name)
		}
	}
}

// lose a worker: what it works on, and what it has kept for the reducers, somebody else must do.
func (m *Master) lose(name string) {
	worker := m.workers[name]
	worker.lost = true
	if m.job == nil || m.job.State != running {
		return
	}
	for _, task := range m.job.Tasks {
		for _, attempt := range task.Attempts {
			if attempt.Worker == name && attempt.Outcome == running {
				m.job.giveUp(task, attempt, lost)
			}
		}
	}
	m.job.loseResults(func(source source) bool { return source.Address == worker.address })
}

func (m *Master) names() []string {
	var names []string
	for name := range m.workers {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

// register a worker, or note that it is still there.
func (m *Master) register(worker registration, from string) {
	host, _, err := net.SplitHostPort(from)
	if err != nil {
		host = from
	}
	m.mutex.Lock()
	defer m.mutex.Unlock()
	if m.workers == nil {
		m.workers = map[string]*member{}
	}
	known := m.workers[worker.Name]
	if known == nil {
		known = &member{}
		m.workers[worker.Name] = known
	}
	if known.lost || known.address == "" {
		defer m.tell() // it can get a task at once
	}
	known.address, known.heard, known.lost = net.JoinHostPort(host, worker.Port), time.Now(), false
}

func (m *Master) partFile(job *Job, number int) string {
	return filepath.Join(m.Output, job.ID, fmt.Sprintf("part-%d", number))
}

// writeResults as lines with a tab between key and value. The file gets its name when it is complete.
func writeResults(path string, results []Result) error {
	var text strings.Builder
	for _, result := range results {
		fmt.Fprintf(&text, "%s\t%s\n", result.Key, result.Value)
	}
	if err := os.WriteFile(path+".new", []byte(text.String()), 0o644); err != nil {
		return err
	}
	return os.Rename(path+".new", path)
}

// readResults of a job, from all its files.
func (m *Master) readResults(id string) ([]Result, error) {
	results := []Result{}
	files, err := filepath.Glob(filepath.Join(m.Output, id, "part-*"))
	if err != nil {
		return nil, err
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		for _, line := range strings.Split(string(text), "\n") {
			if key, value, found := strings.Cut(line, "\t"); found {
				results = append(results, Result{key, value})
			}
		}
	}
	slices.SortFunc(results, func(a, b Result) int { return strings.Compare(a.Key, b.Key) })
	return results, nil
}
