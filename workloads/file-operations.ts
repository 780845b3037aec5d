// What a client of the workload `files` provides.

import type { Answer, Call } from '../src/system/outcome.ts';

/** Operations on files. Each key is a directory. */
export interface FileOperations {
  /** Creates an empty file with the permanent id `file`. Returns `fail` if the name is taken. */
  create(
    directory: string,
    request: { readonly name: string; readonly file: number },
    call: Call,
  ): Answer<void>;
  /** Returns the file's id and the record's position, or `fail` if there is no such file. */
  append(
    directory: string,
    request: { readonly name: string; readonly record: number },
    call: Call,
  ): Answer<{ readonly file: number; readonly offset: number }>;
  /** Returns the file's id and its records with positions, or `fail` if there is no such file. */
  read(
    directory: string,
    request: { readonly name: string },
    call: Call,
  ): Answer<{
    readonly file: number;
    readonly records: readonly (readonly [offset: number, record: number])[];
  }>;
  /** Renames a file. Returns `fail` if it does not exist or the new name is taken. */
  rename(
    directory: string,
    request: { readonly name: string; readonly to: string },
    call: Call,
  ): Answer<void>;
  /** Deletes a file. Returns `fail` if it does not exist. */
  delete(directory: string, request: { readonly name: string }, call: Call): Answer<void>;
}
