/** Monaco's larger features, in a module of their own: see `loadMonaco` in code.svelte.ts. */
import "monaco-editor/features/codeEditor/register";
import "monaco-editor/features/diffEditor/register";
import "monaco-editor/features/find/register";
import "monaco-editor/features/hover/register";
import "monaco-editor/features/snippet/register";
// the list of suggestions; Monaco 0.57's features/suggest/register loads only the grey text after the cursor
import "monaco-editor/editor/contrib/suggest/browser/suggestController";
