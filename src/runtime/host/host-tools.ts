// Finds programs on this machine. Debian leaves `sbin`, which holds iptables, tc and some servers,
// out of an ordinary user's PATH.

import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';

const SYSTEM_FOLDERS = ['/usr/local/sbin', '/usr/sbin', '/sbin', '/usr/bin', '/bin'];

/** A program by its path, or by its name in PATH or a system folder; null if there is none. */
export function findCommand(path: string): string | null {
  const places = path.includes('/')
    ? [resolve(path)]
    : searchedFolders().map((folder) => join(folder, path));
  return places.find(isProgram) ?? null;
}

/** The environment in which a tool, and any tool that it starts, is found as by `findCommand`. */
export function toolEnvironment(): NodeJS.ProcessEnv {
  return { ...process.env, PATH: searchedFolders().join(delimiter) };
}

function searchedFolders(): readonly string[] {
  const listed = (process.env['PATH'] ?? '').split(delimiter).filter(Boolean);
  return [...new Set([...listed, ...SYSTEM_FOLDERS])];
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
