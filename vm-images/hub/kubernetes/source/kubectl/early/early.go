// Package early is initialised before kubectl's commands, because its path sorts first.
package early

import (
	"runtime/debug"

	"k8s.io/kubectl/pkg/util/i18n"
)

// Loading translations and collecting garbage are two thirds of kubectl's start.
func init() {
	_ = i18n.SetLoadTranslationsFunc(func() error { return nil })
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(128 << 20)
}
