/**
 * What `bits-ui` resolves to in tests: the real components, but only those that the page uses. Compiling the package's
 * whole index takes longer than the tests that need it.
 */
export { AlertDialog } from "../../../../node_modules/bits-ui/dist/bits/alert-dialog/index.js";
export { Dialog } from "../../../../node_modules/bits-ui/dist/bits/dialog/index.js";
export { DropdownMenu } from "../../../../node_modules/bits-ui/dist/bits/dropdown-menu/index.js";
