package mr

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"drydock/labstore/lan"
)

const patience = 2 * time.Second

// A testCluster is a real master and real workers in a network that the test can break.
type testCluster struct {
	t      *testing.T
	lan    *lan.LAN
	master *Master
	stop   map[string]context.CancelFunc // of the workers that run
}

func newCluster(t *testing.T) *testCluster {
	folder := lan.Folder(t)
	c := &testCluster{t: t, lan: lan.New(), stop: map[string]context.CancelFunc{}}
	c.master = &Master{Input: filepath.Join(folder, "input"), Output: filepath.Join(folder, "output"), Piece: 200, Patience: patience, Client: c.lan.Client("master")}
	if err := os.Mkdir(c.master.Input, 0o755); err != nil {
		t.Fatal(err)
	}
	c.lan.Start("master", c.master.Handler())
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		c.master.Run(ctx)
	}()
	t.Cleanup(func() {
		for name := range c.stop {
			c.kill(name)
		}
		stop()
		<-ended
		c.lan.Kill("master")
	})
	return c
}

func (c *testCluster) start(name string, delay time.Duration) {
	worker := &Worker{Name: name, Master: "master", Port: "8081", Delay: delay, Client: c.lan.Client(name)}
	c.lan.Start(name, worker.Handler())
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		worker.Register(ctx, patience/5)
	}()
	c.stop[name] = func() { stop(); <-ended }
}

func (c *testCluster) kill(name string) {
	c.lan.Kill(name)
	c.stop[name]()
	delete(c.stop, name)
}

// write random text into the input and return it by file.
func (c *testCluster) write(random *rand.Rand) map[string]string {
	texts := map[string]string{}
	for file := range 3 {
		var text strings.Builder
		for range 20 + random.IntN(40) {
			fmt.Fprintf(&text, "key%d and some words %d\n", random.IntN(30), random.IntN(9))
		}
		name := fmt.Sprintf("file%d", file)
		texts[name] = text.String()
		if err := os.WriteFile(filepath.Join(c.master.Input, name), []byte(texts[name]), 0o644); err != nil {
			c.t.Fatal(err)
		}
	}
	return texts
}

// run a job and wait until it has ended, however long that takes.
func (c *testCluster) run(function string, meanwhile func()) *Job {
	pieces, err := readFolder(c.master.Input, c.master.Piece)
	if err != nil {
		c.t.Fatal(err)
	}
	job, err := c.master.Start(JobOrder{Job: function, Reducers: 3}, pieces, nil)
	if err != nil {
		c.t.Fatal(err)
	}
	meanwhile()
	for deadline := time.Now().Add(time.Hour); ; time.Sleep(patience / 20) {
		c.master.mutex.Lock()
		state := job.State
		c.master.mutex.Unlock()
		if state != running {
			return job
		}
		if time.Now().After(deadline) {
			for _, task := range job.Tasks {
				for _, attempt := range task.Attempts {
					c.t.Logf("%s %d %s: %+v", task.Stage, task.Number, task.State, *attempt)
				}
			}
			c.t.Fatal("the job did not end within an hour")
		}
	}
}

// expected is what one computer finds that does it all alone.
func expected(function string, texts map[string]string) []Result {
	all := pairs{}
	for file, text := range texts {
		for _, line := range strings.Split(text, "\n") {
			Functions[function].Map(file, line, func(key, value string) { all[key] = append(all[key], value) })
		}
	}
	results := []Result{}
	for key, values := range all {
		results = append(results, Result{key, Functions[function].Reduce(key, values)})
	}
	slices.SortFunc(results, func(a, b Result) int { return strings.Compare(a.Key, b.Key) })
	return results
}

// Whichever worker dies, is cut off or is slow: the result is the same as that of one computer, and each key is in it once.
func TestResultIsRightWhateverHappens(t *testing.T) {
	t.Parallel()
	lan.Try(t, 50, func(t *testing.T, random *rand.Rand) {
		c := newCluster(t)
		texts := c.write(random)
		delay := func() time.Duration {
			return time.Duration(random.Int64N(int64(time.Second))) * []time.Duration{1, 1, 1, 8}[random.IntN(4)]
		}
		names := []string{"w0", "w1", "w2", "w3"}
		for _, name := range names {
			c.start(name, delay())
		}
		function := Names()[random.IntN(len(Functions))]
		job := c.run(function, func() {
			for range 10 {
				time.Sleep(time.Duration(random.Int64N(int64(time.Second))))
				one, other := names[random.IntN(4)], append(names, "master")[random.IntN(5)]
				switch {
				case random.IntN(2) == 0:
					cut := random.IntN(2) == 0
					c.lan.Cut(one, other, cut)
					t.Logf("cut %s-%s: %v", one, other, cut)
				case c.stop[one] != nil:
					c.kill(one)
					t.Log("kill " + one)
				default:
					c.start(one, delay())
					t.Log("start " + one)
				}
			}
			for _, one := range names {
				for _, other := range append(names, "master") {
					c.lan.Cut(one, other, false)
				}
				if c.stop[one] == nil {
					c.start(one, delay())
				}
			}
		})
		results, err := c.master.readResults(job.ID)
		if err != nil || job.State != done {
			t.Fatalf("the job ended as %s: %s %v", job.State, job.Error, err)
		}
		if want := expected(function, texts); !reflect.DeepEqual(results, want) {
			t.Errorf("%s:\n got %v\nwant %v", function, results, want)
		}
		if job.Keys != len(results) {
			t.Errorf("the job has counted %d keys, but there are %d", job.Keys, len(results))
		}
	})
}

func (j *Job) outcomes(stage string) map[string]int {
	count := map[string]int{}
	for _, task := range j.Tasks {
		for _, attempt := range task.Attempts {
			if task.Stage == stage {
				count[attempt.Worker+" "+attempt.Outcome]++
			}
		}
	}
	return count
}

func TestASlowWorkersTaskIsDoneTwice(t *testing.T) {
	lan.Bubble(t, func(t *testing.T) {
		c := newCluster(t)
		c.write(rand.New(rand.NewPCG(1, 1)))
		c.start("fast", time.Second)
		c.start("slow", time.Hour)
		job := c.run("wordcount", func() {})
		if outcomes := job.outcomes("map"); outcomes["slow late"] != 1 || outcomes["slow won"] != 0 {
			t.Errorf("map: %v", outcomes)
		}
	})
}

func TestResultsOfALostWorkerAreMadeAgain(t *testing.T) {
	lan.Bubble(t, func(t *testing.T) {
		c := newCluster(t)
		c.write(rand.New(rand.NewPCG(1, 1)))
		c.start("dies", 100*time.Millisecond)
		c.start("stays", time.Second)
		job := c.run("wordcount", func() {
			for {
				c.master.mutex.Lock()
				stage := c.master.job.Stage
				c.master.mutex.Unlock()
				if stage == "reduce" {
					break
				}
				time.Sleep(10 * time.Millisecond)
			}
			c.kill("dies")
		})
		if outcomes := job.outcomes("map"); outcomes["dies gone"] == 0 || outcomes["dies won"] != 0 {
			t.Errorf("map: %v", outcomes)
		}
	})
}

func TestATaskDoesNotWaitForAStuckWorker(t *testing.T) {
	lan.Bubble(t, func(t *testing.T) {
		c := newCluster(t)
		c.write(rand.New(rand.NewPCG(1, 1)))
		c.start("restarts", time.Second)
		c.start("stuck", 24*time.Hour)
		job := c.run("wordcount", func() {
			for {
				c.master.mutex.Lock()
				reducing := c.master.job.outcomes("reduce")["stuck running"] > 0
				c.master.mutex.Unlock()
				if reducing {
					break
				}
				time.Sleep(10 * time.Millisecond)
			}
			c.kill("restarts")
			c.start("restarts", time.Second)
		})
		if job.State != done {
			t.Errorf("the job ended as %s: %s", job.State, job.Error)
		}
	})
}

func TestSearchSaysWhenAPartIsMissing(t *testing.T) {
	lan.Bubble(t, func(t *testing.T) {
		c := newCluster(t)
		texts := c.write(rand.New(rand.NewPCG(1, 1)))
		c.start("w0", 0)
		c.start("w1", 0)
		time.Sleep(patience / 2)
		pieces, err := readFolder(c.master.Input, c.master.Piece)
		if err != nil {
			t.Fatal(err)
		}
		found, err := c.master.Search(context.Background(), "Words", pieces)
		if total := strings.Count(texts["file0"]+texts["file1"]+texts["file2"], "\n"); err != nil || !found.Complete || len(found.Lines) != total {
			t.Errorf("%v: found %d of %d lines", err, len(found.Lines), total)
		}
		c.lan.Cut("master", "w1", true)
		found, err = c.master.Search(context.Background(), "words", pieces)
		if err != nil || found.Complete || len(found.Lines) == 0 || found.Workers[1].Error == "" {
			t.Errorf("%v: %+v", err, found.Workers)
		}
	})
}
