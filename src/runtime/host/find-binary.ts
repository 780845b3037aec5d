// Finds a program on this machine.

import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';

/** `name` is a path, or a name to look up in PATH and then in `directories`. */
export function findBinary(name: string, directories: readonly string[] = []): string | null {
  const path = (process.env['PATH'] ?? '').split(delimiter).filter((entry) => entry !== '');
  const places = name.includes('/') ? ['.'] : [...path, ...directories];
  return places.map((place) => resolve(place, name)).find(isExecutable) ?? null;
}

export function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
