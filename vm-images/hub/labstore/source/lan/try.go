package lan

import (
	"math/rand/v2"
	"os"
	"strconv"
	"testing"
)

// Try a property on random schedules: on as many as LAB_SCHEDULES says, otherwise on a few. When one fails, its seed is printed, and LAB_SEED tries that one again.
func Try(t *testing.T, few int, property func(t *testing.T, random *rand.Rand)) {
	t.Helper()
	if !Own {
		few = 1 + few/20
	}
	if number, err := strconv.Atoi(os.Getenv("LAB_SCHEDULES")); err == nil {
		few = number
	}
	first := rand.Uint64()
	if seed, err := strconv.ParseUint(os.Getenv("LAB_SEED"), 10, 64); err == nil {
		first, few = seed, 1
	}
	for number := range few {
		seed := first + uint64(number)
		Bubble(t, func(t *testing.T) {
			defer func() { // a failed bubble does not return
				if t.Failed() {
					t.Logf("schedule %d failed. To try it again: LAB_SEED=%d", number+1, seed)
				}
			}()
			property(t, rand.New(rand.NewPCG(seed, 0)))
		})
		if t.Failed() {
			t.FailNow()
		}
	}
}

// Folder for the files of a test, in memory where there is such a place: replacing a file makes ext4 write it to the disk at once, and
// a few hundred schedules do that many thousand times.
func Folder(t *testing.T) string {
	t.Helper()
	folder, err := os.MkdirTemp("/dev/shm", "lab")
	if err != nil {
		return t.TempDir()
	}
	t.Cleanup(func() { _ = os.RemoveAll(folder) })
	return folder
}
