// Lets a report leave out a part whose file was removed or is corrupt.

import { InputError } from '../../base/errors.ts';

export function ifReadable<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}
