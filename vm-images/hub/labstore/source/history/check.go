package history

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/anishathalye/porcupine"
)

// A Copy is what one node has of a key at the end.
type Copy struct {
	Node     string
	Versions []string
	Saw      []map[string]int64 // of each version
}

// Evidence is what Check judges.
type Evidence struct {
	Events []Event
	Copies map[string][]Copy // by key: the nodes that are to keep it, also if they have nothing
	Silent []string          // nodes that did not answer
}

// A Finding is one breach of a promise, told as a sentence.
type Finding struct {
	Key        string   `json:"key"`
	Operations []string `json:"operations,omitempty"`
	Text       string   `json:"text"`
}

// A Verdict answers one question.
type Verdict struct {
	Question string    `json:"question"` // stale, lost, linearizable, converged
	Answer   string    `json:"answer"`   // fine, broken, unknown
	Findings []Finding `json:"findings"`
}

// Questions that Check can answer.
var Questions = []string{"stale", "lost", "linearizable", "converged"}

// Check answers the questions.
func Check(evidence Evidence, questions []string) []Verdict {
	all := stories(evidence.Events)
	var verdicts []Verdict
	for _, question := range questions {
		verdict := Verdict{Question: question, Answer: "fine", Findings: []Finding{}}
		switch question {
		case "stale":
			verdict.Findings = append(verdict.Findings, staleReads(all)...)
		case "lost":
			if len(evidence.Silent) > 0 {
				verdict.Answer = "unknown" // a silent node may have what seems to be gone
			} else {
				verdict.Findings = append(verdict.Findings, lostWrites(all, evidence.Copies)...)
			}
		case "linearizable":
			broken, unknown := notLinearizable(all)
			verdict.Findings = append(verdict.Findings, broken...)
			if unknown {
				verdict.Answer = "unknown"
			}
		case "converged":
			verdict.Findings = append(verdict.Findings, differences(evidence.Copies)...)
			if len(evidence.Silent) > 0 {
				verdict.Answer = "unknown"
			}
		}
		if len(verdict.Findings) > 0 {
			verdict.Answer = "broken"
		}
		verdicts = append(verdicts, verdict)
	}
	return verdicts
}

// staleReads finds reads that missed a write which had been confirmed before they began, and returned only what was older. A write at the same
// time may or may not be read. Stores that keep this promise are called regular.
func staleReads(stories []*story) (found []Finding) {
	for _, one := range stories {
		for _, read := range one.operations {
			if read.isWrite() {
				continue
			}
			if missed := one.missedBy(read); missed != nil {
				found = append(found, Finding{one.key, []string{missed.Operation, read.Operation}, fmt.Sprintf(
					"%s read %s, although %s had confirmed %s %.1f ms before.",
					read.Node, quoted(read), missed.Node, quoted(missed), float64(read.Began-missed.ended)/1000)})
			}
		}
	}
	return found
}

// missedBy a read: a write that ended before it, and began after all that it returned had ended.
func (one *story) missedBy(read *operation) *operation {
	for _, write := range slices.Backward(one.operations) {
		if !write.isWrite() || !write.before(read) {
			continue
		}
		isOlder := func(version string) bool { return one.writes[version].before(write) }
		if slices.IndexFunc(read.Versions, func(version string) bool { return !isOlder(version) }) < 0 {
			return write
		}
		return nil // any other confirmed write began earlier, so it cannot be missed if this one is not
	}
	return nil
}

// lostWrites finds confirmed writes that no node has any more, and that nobody replaced knowingly. Two writes at the same time that did not
// build on something read are no loss: one of them came last.
func lostWrites(stories []*story, copies map[string][]Copy) (found []Finding) {
	for _, one := range stories {
		for _, write := range one.operations {
			if !write.isWrite() || write.ended == forever || one.survives(write, copies[one.key]) {
				continue
			}
			found = append(found, Finding{one.key, []string{write.Operation}, fmt.Sprintf(
				"%s confirmed %s, and then it was lost: no node has it now, and what took its place was written by somebody who had not read it.", write.Node, quoted(write))})
		}
	}
	return found
}

func (one *story) survives(write *operation, copies []Copy) bool {
	version, gap := write.Versions[0], one.firstWithout(write)
	sawIt := func(saw map[string]int64) bool {
		return covers(saw, version) && (gap == nil || !covers(saw, gap.Versions[0]))
	}
	for _, copy := range copies {
		if slices.Contains(copy.Versions, version) || slices.ContainsFunc(copy.Saw, sawIt) {
			return true
		}
	}
	return slices.ContainsFunc(one.operations, func(other *operation) bool {
		if !other.isWrite() || other == write {
			return false
		}
		atOnce := !other.before(write) && !write.before(other)
		return sawIt(other.Saw) || atOnce && !write.Context && !other.Context
	})
}

// firstWithout is the first write that the same node made when it had no trace of this one left, or nil. A version vector cannot show such a
// gap: {"a": 3} stands for a:2 as well, even if a had thrown that away before it wrote a:3. So from there on, vectors say nothing about a:2.
func (one *story) firstWithout(write *operation) *operation {
	version := write.Versions[0]
	for _, next := range one.operations {
		if next.isWrite() && next.Node == write.Node && write.before(next) && !covers(next.Knew, version) && !covers(next.Saw, version) {
			return next
		}
	}
	return nil
}

// register is a single copy on a single computer: a read returns what was written last. Porcupine looks for an order of all operations that
// such a copy could have gone through, in which each takes effect between its beginning and its end.
var register = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, input, _ any) (bool, any) {
		operation := input.(*operation)
		switch {
		case operation.isWrite():
			return true, operation.Versions[0]
		case len(operation.Versions) == 0:
			return state == "", state
		default:
			return len(operation.Versions) == 1 && state == operation.Versions[0], state
		}
	},
}

func notLinearizable(stories []*story) (found []Finding, unknown bool) {
	for _, one := range stories {
		var operations []porcupine.Operation
		for _, done := range one.operations {
			operations = append(operations, porcupine.Operation{Input: done, Call: done.Began, Return: done.ended})
		}
		switch porcupine.CheckOperationsTimeout(register, operations, 10*time.Second) {
		case porcupine.Illegal:
			found = append(found, one.whyNot())
		case porcupine.Unknown:
			unknown = true
		}
	}
	return found, unknown
}

// whyNot looks for a reason that a person understands. Porcupine only says that there is no order.
func (one *story) whyNot() Finding {
	for _, read := range one.operations {
		if len(read.Versions) > 1 {
			return Finding{one.key, []string{read.Operation}, fmt.Sprintf("%s read %d versions in conflict. A single copy has one.", read.Node, len(read.Versions))}
		}
	}
	if stale := staleReads([]*story{one}); len(stale) > 0 {
		return stale[0]
	}
	for _, first := range one.operations {
		for _, second := range one.operations {
			if first.isWrite() || second.isWrite() || !first.before(second) || len(first.Versions) == 0 {
				continue
			}
			newer := one.writes[first.Versions[0]]
			if len(second.Versions) == 0 || covers(newer.Saw, second.Versions[0]) {
				return Finding{one.key, []string{first.Operation, second.Operation}, fmt.Sprintf(
					"%s read %s, and after that %s read %s, which is older.", first.Node, quoted(first), second.Node, quoted(second))}
			}
		}
	}
	return Finding{Key: one.key, Text: "No single copy could have given these answers, in whatever order."}
}

// differences between the nodes that keep a key.
func differences(copies map[string][]Copy) (found []Finding) {
	for key, all := range copies {
		for _, other := range all[1:] {
			if !slices.Equal(all[0].Versions, other.Versions) {
				found = append(found, Finding{Key: key, Text: fmt.Sprintf("%s has %s, %s has %s.",
					all[0].Node, listed(all[0].Versions), other.Node, listed(other.Versions))})
				break
			}
		}
	}
	slices.SortFunc(found, func(a, b Finding) int { return strings.Compare(a.Key, b.Key) })
	return found
}
