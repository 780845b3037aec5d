// Keeps a stored digest from revealing a password.

import { scryptSync } from 'node:crypto';
import { basename } from 'node:path';

const SECRET_FILE = /(^|\.)env(\.|$)|^\.\w+rc$|secret|pass(w|$)|credential/i;
const SETTINGS_FILE = /\.(acl|cfg|cnf|conf|ini|json|properties|sh|sql|toml|txt|xml|ya?ml)$|^[^.]+$/;
const SECRET_TEXT = /pass|pwd|secret|token|credential|api.?key|:\/\/[^\s/@]*@/i;
/** A file up to this size may be a bare password. A longer one cannot be guessed. */
const PASSWORD_BYTES_MAX = 32;

export type SlowHash = (text: string) => string;

/** A salted password hash, for a text that may be public apart from one password. */
export function slowHash(salt: string): SlowHash {
  const known = new Map<string, string>();
  return (text) => {
    const digest = known.get(text) ?? scryptSync(text, salt, 8, { cost: 2 ** 12 }).toString('hex');
    known.set(text, digest);
    return digest;
  };
}

/** The slow hash takes about 10 ms, which is too long for every file of a project. */
export function mayHoldSecret(path: string, content: Buffer): boolean {
  const name = basename(path);
  if (content.length <= PASSWORD_BYTES_MAX || SECRET_FILE.test(name)) return true;
  return SETTINGS_FILE.test(name) && SECRET_TEXT.test(content.toString('latin1'));
}
