package store

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestReplicasAreBehindThePrimary(t *testing.T) {
	cluster := newCluster(t, 1, "a,b", "--mode", "primary", "--lag", "1h")
	cluster.put(t, "b", "colour", "blue") // b passes it to a
	if answer := cluster.get(t, "a", "colour"); answer.Value != "blue" {
		t.Error("the primary does not have its own write")
	}
	if answer := cluster.get(t, "b", "colour"); answer.Found {
		t.Error("the replica has the write before its time")
	}
	if behind := cluster.nodes["b"].Status().Behind; behind == nil || behind.Writes != 1 {
		t.Errorf("the replica says that it is behind by %+v", behind)
	}
	if told := cluster.breaches("stale"); len(told) != 1 {
		t.Errorf("the history has one stale read, not %v", told)
	}
	cluster.nodes["a"].wallClock = func() time.Time { return time.Now().Add(2 * time.Hour) }
	cluster.nodes["a"].handOff("b")
	if answer := cluster.get(t, "b", "colour"); answer.Value != "blue" {
		t.Error("the replica does not get the write")
	}
	if behind := cluster.nodes["b"].Status().Behind; behind == nil || behind.Writes != 0 {
		t.Errorf("the replica is behind by %+v", behind)
	}
	cluster.cut("b")
	if behind := cluster.nodes["b"].Status().Behind; behind == nil || behind.Unknown == "" {
		t.Errorf("cut off, the replica cannot know; it says %+v", behind)
	}
}

// The lesson's experiment: one of three nodes is cut off.
func TestStaleReadNeedsSmallQuorums(t *testing.T) {
	weak := newCluster(t, 1, "a,b,c", "--r", "1", "--w", "1")
	weak.put(t, "a", "colour", "blue")
	weak.rest()
	weak.cut("c")
	weak.put(t, "a", "colour", "red")
	if answer := weak.get(t, "c", "colour"); answer.Value != "blue" {
		t.Errorf("c cannot know of red, and says %q", answer.Value)
	}
	if told := weak.breaches("stale"); len(told) != 1 {
		t.Errorf("one stale read, not %v", told)
	}

	strong := newCluster(t, 1, "a,b,c", "--r", "2", "--w", "2")
	strong.cut("c")
	strong.put(t, "a", "colour", "red")
	_, err := strong.nodes["c"].Do(Request{Kind: "get", Key: "colour"})
	var problem *Problem
	if !errors.As(err, &problem) || problem.Code != "too-few-nodes" {
		t.Errorf("c alone should refuse; it says %v", err)
	}
	strong.heal()
	if answer := strong.get(t, "c", "colour"); answer.Value != "red" {
		t.Errorf("healed, c says %q", answer.Value)
	}
}

// A node that keeps no copy passes the request on. The client gets the same refusal as from the owner.
func TestARefusalIsPassedBack(t *testing.T) {
	cluster := newCluster(t, 1, "a,b,c,d", "--n", "3", "--r", "3", "--w", "3")
	owners := cluster.nodes["a"].ring.Owners("colour", 3)
	other := without(cluster.names, owners[0])
	other = without(without(other, owners[1]), owners[2])
	cluster.cut(owners[2])
	_, err := cluster.nodes[other[0]].Do(Request{Kind: "get", Key: "colour"})
	if problem := asProblem(err); problem == nil || problem.Status != 503 || problem.Code != "too-few-nodes" {
		t.Errorf("%+v", problem)
	}
}

// The course's story: two writers share a text, and the connection between them breaks.
func TestSharedText(t *testing.T) {
	edit := func(cluster *cluster, node, line string) error {
		before, err := cluster.nodes[node].Do(Request{Kind: "get", Key: "text"})
		if err != nil {
			return err
		}
		context, _ := parseVector(before.Context)
		_, err = cluster.nodes[node].Do(Request{Kind: "put", Key: "text", Value: strings.TrimSpace(before.Value + "\n" + line), Context: context})
		return err
	}
	story := func(flags ...string) (*cluster, error) {
		cluster := newCluster(t, 1, "cafe,phone", flags...)
		if err := edit(cluster, "cafe", "Title"); err != nil {
			t.Fatal(err)
		}
		cluster.rest()
		cluster.cut("phone")
		err := errors.Join(edit(cluster, "cafe", "written in the cafe"), edit(cluster, "phone", "written on the phone"))
		cluster.heal()
		return cluster, err
	}
	if _, err := story("--partition", "cp"); err == nil {
		t.Error("cp: both could write")
	}
	cluster, err := story("--partition", "ap", "--conflicts", "last")
	if err != nil {
		t.Error(err)
	}
	if answer := cluster.get(t, "cafe", "text"); answer.Value != "Title\nwritten on the phone" {
		t.Errorf("last writer wins: %q", answer.Value)
	}
	if told := cluster.breaches("lost"); len(told) != 1 {
		t.Errorf("one line is lost, not %v", told)
	}
	for _, node := range []string{"cafe", "phone", "cafe"} {
		if err := edit(cluster, node, "written at home"); err != nil {
			t.Fatal(err)
		}
		cluster.rest()
	}
	if told := cluster.breaches("lost"); len(told) != 1 {
		t.Errorf("the line stays lost when its writer goes on, not %v", told)
	}
	cluster, _ = story("--partition", "ap", "--conflicts", "siblings")
	if answer := cluster.get(t, "phone", "text"); len(answer.Versions) != 2 || !answer.Conflict {
		t.Errorf("siblings: %+v", answer)
	}
	cluster, _ = story("--partition", "ap", "--conflicts", "merge")
	if answer := cluster.get(t, "phone", "text"); answer.Value != "Title\nwritten in the cafe\nwritten on the phone" {
		t.Errorf("merge: %q", answer.Value)
	}
}

func TestNodesComeAndGo(t *testing.T) {
	for _, mode := range []string{"shards", "quorum"} {
		t.Run(mode, func(t *testing.T) {
			cluster := newCluster(t, 1, "a,b,c", "--mode", mode)
			for i := range 200 {
				cluster.put(t, "a", fmt.Sprint("key", i), fmt.Sprint(i))
			}
			cluster.rest()
			alone := cluster.add(t, "d", "--mode", mode)
			change, err := cluster.nodes["b"].Change("d", "d")
			if err != nil {
				t.Fatal(err)
			}
			cluster.names = append(cluster.names, "d")
			if in := alone.Status().Moved.In; change.Keys != 200 || change.Moved != in || in == 0 {
				t.Errorf("%+v, and d got %d", change, in)
			}
			allThere := func() {
				for i := range 200 {
					if answer := cluster.get(t, cluster.names[i%len(cluster.names)], fmt.Sprint("key", i)); answer.Value != fmt.Sprint(i) {
						t.Fatalf("key%d has %q", i, answer.Value)
					}
				}
				if told := cluster.breaches("lost", "converged"); len(told) > 0 {
					t.Error(told[0])
				}
			}
			allThere()
			if _, err := cluster.nodes["d"].Change("a", ""); err != nil {
				t.Fatal(err)
			}
			if left := cluster.nodes["a"].Status().Keys; left != 0 {
				t.Errorf("a has left with %d keys", left)
			}
			cluster.names = []string{"b", "c", "d"}
			// what a did is history, too: its writes are the ones that must not be lost
			allThere()
		})
	}
}

func TestANodeHasItsDataAfterACrash(t *testing.T) {
	folder := t.TempDir()
	cluster := newCluster(t, 1, "a,b,c")
	first := cluster.add(t, "a", "--peers", "a,b,c", "--data", folder)
	written := cluster.put(t, "a", "colour", "blue")
	cluster.rest()
	first.journal.entries = mostEntries
	cluster.put(t, "a", "shape", "round") // the journal is full, so a shorter one takes its place
	cluster.rest()
	if first.journal.entries > 10 {
		t.Errorf("the journal still has %d entries", first.journal.entries)
	}
	// an entry that the crash cut off
	file, err := os.OpenFile(folder+"/a.journal", os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := file.WriteString("6:colour 2 1:a 7"); err != nil {
		t.Fatal(err)
	}
	file.Close()
	again := cluster.add(t, "a", "--peers", "a,b,c", "--data", folder)
	if answer, err := again.Do(Request{Kind: "get", Key: "colour", Here: true}); err != nil || answer.Value != "blue" {
		t.Errorf("%+v %v", answer, err)
	}
	if answer, err := again.Do(Request{Kind: "get", Key: "shape", Here: true}); err != nil || answer.Value != "round" {
		t.Errorf("%+v %v", answer, err)
	}
	before, _ := first.History("")
	after, _ := again.History("")
	if len(after.Events) != len(before.Events) {
		t.Errorf("%d events of %d are left", len(after.Events), len(before.Events))
	}
	if next := cluster.put(t, "a", "colour", "red"); next.Versions[0].Count <= written.Versions[0].Count {
		t.Errorf("%s comes after %s", next.Versions[0].Name(), written.Versions[0].Name())
	}
}

// While a write is on its way, a read can return it and a later one can miss it. That is why a quorum alone is not linearizable.
func TestQuorumCanGoBackInTime(t *testing.T) {
	arrive := make(chan bool)
	cluster := newCluster(t, 1, "a,b,c")
	cluster.put(t, "a", "colour", "blue")
	cluster.rest()
	cluster.hold = func(from, _, what string) {
		if from == "a" && what == "store" {
			<-arrive // a's copies are under way
		}
	}
	done := make(chan error)
	go func() {
		_, err := cluster.nodes["a"].Do(Request{Kind: "put", Key: "colour", Value: "red"})
		done <- err
	}()
	for cluster.get(t, "a", "colour").Value != "red" { // until a itself has it
	}
	// b asks the nodes that it thinks alive, c first
	cluster.nodes["b"].peers["a"].answers = false
	if answer := cluster.get(t, "b", "colour"); answer.Value != "blue" {
		t.Errorf("b and c cannot know of red; they say %q", answer.Value)
	}
	close(arrive)
	if err := <-done; err != nil {
		t.Error(err)
	}
	cluster.rest()
	if told := cluster.breaches("stale"); len(told) > 0 {
		t.Error(told)
	}
	if told := cluster.breaches("linearizable"); len(told) != 1 || !strings.Contains(told[0], "which is older") {
		t.Error(told)
	}
}

func TestMergeDoesNotCareAboutOrder(t *testing.T) {
	versions := []Version{
		{Writer: "a", Count: 1, Time: 5, Value: "1"},
		{Writer: "b", Count: 1, Saw: Vector{"a": 1}, Time: 9, Value: "2"},
		{Writer: "c", Count: 1, Time: 7, Value: "3"},
		{Writer: "a", Count: 2, Saw: Vector{"c": 1}, Time: 8, Value: "4"},
	}
	for conflicts, expected := range map[string][]string{"last": {"b:1"}, "siblings": {"b:1", "a:2"}} {
		for _, order := range [][]int{{0, 1, 2, 3}, {3, 2, 1, 0}, {1, 3, 0, 2}, {2, 0, 3, 1}, {0, 0, 3, 3, 1, 2, 1}} {
			var merged []Version
			for _, i := range order {
				merged = merge(conflicts, merged, versions[i:i+1])
			}
			if !slices.Equal(names(merged), expected) {
				t.Errorf("%s, order %v: %v", conflicts, order, names(merged))
			}
		}
	}
}
