/**
 * Only a header can forbid framing, and a static host may send none. So in a frame the page does not start: another site
 * could lay its own content over it, and have the student click what they cannot see.
 */

export const isFramed = (): boolean => window.top !== window.self;
