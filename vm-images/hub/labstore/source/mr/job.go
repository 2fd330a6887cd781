package mr

import (
	"slices"
	"time"
)

// States of a task and of a job, as /status says them.
const (
	waiting = "waiting"
	running = "running"
	done    = "done"
	failed  = "failed"
)

// Outcomes of an attempt.
const (
	won  = "won"  // its result counts
	late = "late" // another attempt was faster
	lost = "lost" // the worker died or fell silent
	gone = "gone" // it had won, but the worker died and took the result with it
)

// A Task is given to one worker at a time, or to two if the first is slow.
type Task struct {
	Stage    string     `json:"stage"` // map or reduce
	Number   int        `json:"number"`
	Input    string     `json:"input"` // the file of a map task
	State    string     `json:"state"`
	Attempts []*Attempt `json:"attempts"`
	piece    Piece
}

// An Attempt of a worker at a task.
type Attempt struct {
	Worker  string     `json:"worker"`
	Number  int        `json:"number"`
	Started time.Time  `json:"started"`
	Ended   *time.Time `json:"ended"`
	Outcome string     `json:"outcome"`
	cancel  func()
}

func (a *Attempt) end(outcome string) {
	now := time.Now()
	a.Ended, a.Outcome = &now, outcome
	a.cancel()
}

// A Job is one run of a function.
type Job struct {
	ID       string     `json:"id"`
	Function string     `json:"job"`
	State    string     `json:"state"`
	Stage    string     `json:"stage"`
	Error    string     `json:"error"` // why it failed
	Started  time.Time  `json:"started"`
	Ended    *time.Time `json:"ended"`
	Keys     int        `json:"keys"`    // in the result
	Topic    string     `json:"topic"`   // "" if it reads files
	Offsets  []int      `json:"offsets"` // of a job over a topic: how far it has read each partition
	Tasks    []*Task    `json:"tasks"`
	reducers int
	sources  []source // the results of the map tasks, and who has them
}

func newJob(id, function string, pieces []Piece, reducers int) *Job {
	job := &Job{ID: id, Function: function, State: running, Stage: "map", Started: time.Now(), reducers: reducers}
	for number, piece := range pieces {
		job.Tasks = append(job.Tasks, &Task{Stage: "map", Number: number, Input: piece.File, State: waiting, Attempts: []*Attempt{}, piece: piece})
	}
	for number := range reducers {
		job.Tasks = append(job.Tasks, &Task{Stage: "reduce", Number: number, State: waiting, Attempts: []*Attempt{}})
	}
	return job
}

// next finds a task for a worker who has nothing to do. A task that it has tried is left to other idle workers, but never to busy
// ones, which may be stuck.
func (j *Job) next(worker string, idle int) *Task {
	j.Stage = "map"
	if !slices.ContainsFunc(j.Tasks, func(task *Task) bool { return task.Stage == "map" && task.State != done }) {
		j.Stage = "reduce" // not earlier: any piece of text may hold values for any key
	}
	var slowest *Task
	for _, task := range j.Tasks {
		if task.Stage != j.Stage || task.State == done {
			continue
		}
		tried := slices.ContainsFunc(task.Attempts, func(attempt *Attempt) bool { return attempt.Worker == worker })
		if task.State == waiting && (!tried || len(task.Attempts) >= idle) {
			return task
		}
		// Nothing waits, but somebody may be slow. The master does not ask why: it lets a second one do the same, and takes what comes first.
		if task.State == running && j.slow(task) && (slowest == nil || task.Attempts[0].Started.Before(slowest.Attempts[0].Started)) {
			slowest = task
		}
	}
	return slowest
}

// slow says whether the only worker at a task needs more than twice as long as others did on average.
func (j *Job) slow(task *Task) bool {
	var took time.Duration
	finished, working := 0, 0
	for _, other := range j.Tasks {
		for _, attempt := range other.Attempts {
			if other.Stage == task.Stage && attempt.Outcome == won {
				took += attempt.Ended.Sub(attempt.Started)
				finished++
			}
			if other == task && attempt.Outcome == running {
				working++
			}
		}
	}
	last := task.Attempts[len(task.Attempts)-1]
	limit := nothingToCompare
	if finished > 0 {
		limit = 2*took/time.Duration(finished) + slack
	}
	return working == 1 && time.Since(last.Started) > limit
}

// slack keeps short tasks from being done twice for a hiccup.
const slack = 500 * time.Millisecond

// nothingToCompare is how long the first task of a stage may take.
const nothingToCompare = 30 * time.Second

// finish an attempt that has a result. Only the first result of a task counts, or its words would be counted twice.
func (j *Job) finish(task *Task, attempt *Attempt) bool {
	if attempt.Outcome != running || task.State == done {
		return false
	}
	attempt.end(won)
	task.State = done
	for _, other := range task.Attempts {
		if other.Outcome == running {
			other.end(late)
		}
	}
	return true
}

// giveUp an attempt. If nobody else is at the task, it waits again.
func (j *Job) giveUp(task *Task, attempt *Attempt, outcome string) {
	if attempt.Outcome == running {
		attempt.end(outcome)
	}
	if task.State == running && !slices.ContainsFunc(task.Attempts, func(other *Attempt) bool { return other.Outcome == running }) {
		task.State = waiting
	}
}

// loseResults that can no longer be fetched: their map tasks run again, although they were done.
func (j *Job) loseResults(isLost func(source) bool) {
	j.sources = slices.DeleteFunc(j.sources, func(source source) bool {
		if !isLost(source) {
			return false
		}
		task := j.Tasks[source.Task] // map tasks come first
		for _, attempt := range task.Attempts {
			if attempt.Outcome == won {
				attempt.Outcome = gone
			}
		}
		task.State = waiting
		return true
	})
}
