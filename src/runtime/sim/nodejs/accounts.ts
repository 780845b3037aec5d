// The users and groups of the official Node.js image.

export interface Account {
  readonly uid: number;
  readonly gid: number;
  /** Null for a numeric user that `/etc/passwd` does not list. */
  readonly username: string | null;
  readonly homedir: string;
  readonly shell: string;
}

const NO_LOGIN = '/usr/sbin/nologin';
const ACCOUNTS: readonly Account[] = [
  { uid: 0, gid: 0, username: 'root', homedir: '/root', shell: '/bin/bash' },
  { uid: 33, gid: 33, username: 'www-data', homedir: '/var/www', shell: NO_LOGIN },
  { uid: 1_000, gid: 1_000, username: 'node', homedir: '/home/node', shell: '/bin/bash' },
  { uid: 65_534, gid: 65_534, username: 'nobody', homedir: '/nonexistent', shell: NO_LOGIN },
];
/** The id of the first user or group that a Dockerfile adds. */
export const ADDED_ID = 1_001;

/** `text` is `USER` or `USER:GROUP`, by name or by number. */
export function accountOf(text: string): Account {
  const [user, group] = text.split(':');
  const account = findUser(user || 'root');
  return group ? { ...account, gid: idOf(group) } : account;
}

/** The number of a user or a group. */
export function idOf(name: string | number): number {
  return findUser(name === 'nogroup' ? 'nobody' : String(name)).uid;
}

function findUser(name: string): Account {
  const known = ACCOUNTS.find(({ uid, username }) => name === username || name === String(uid));
  if (known !== undefined) return known;
  const shell = '/bin/sh';
  if (/^\d+$/.test(name)) return { uid: Number(name), gid: 0, username: null, homedir: '/', shell };
  return { uid: ADDED_ID, gid: ADDED_ID, username: name, homedir: `/home/${name}`, shell };
}
