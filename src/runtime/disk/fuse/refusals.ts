// Recognizes the errors by which a host refuses a FUSE mount, in the words of Node.js and util-linux.

import { messageOf } from '../../../base/errors.ts';

/** A lack of memory or of descriptors is not listed, because the next attempt may succeed. */
const REFUSALS = [
  /\b(ENOENT|ENODEV|ENXIO|EACCES|EPERM): .*'\/dev\/fuse'/,
  /\bspawn mount ENOENT/,
  /\b(mount|unshare): .*(permission denied|not permitted|must be superuser|unknown filesystem type|wrong fs type|invalid argument|fsconfig\b.*failed: fuse)/i,
];

/** The error's text if it is a refusal, and otherwise null. */
export function mountRefusal(error: unknown): string | null {
  const text = messageOf(error).trim().replace(/\.$/, '');
  return REFUSALS.some((refusal) => refusal.test(text)) ? text : null;
}
