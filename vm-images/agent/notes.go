package main

import (
	"bytes"
	"log"
	"os"
	"sync"
)

// noteHeader carries a sentence of the page's for the student, such as where an image came from. No client shows one, so
// the shell prints it before its next prompt (shell-integration.bash).
const noteHeader = "Drydock-Note"

var (
	notesFile = "/run/drydock-notes"
	notesLock sync.Mutex
)

func init() { operations["note"] = takeNote }

// takeNote is for a note that belongs to no response.
func takeNote(c *call) error {
	var options struct {
		Text string `json:"text"`
	}
	if err := c.decode(&options); err != nil {
		return err
	}
	addNote(options.Text)
	return c.reply(nil)
}

// addNote leaves out a note that is waiting already: one pull asks several times.
func addNote(note string) {
	notesLock.Lock()
	defer notesLock.Unlock()
	line := []byte(note + "\n")
	waiting, _ := os.ReadFile(notesFile) // there is no file before the first note
	if bytes.Contains(waiting, line) || len(waiting) > 8<<10 {
		return
	}
	if err := os.WriteFile(notesFile, append(waiting, line...), 0o644); err != nil {
		log.Printf("internet: a note is lost: %v", err)
	}
}
