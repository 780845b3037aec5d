// What a client of the workload `files` provides.

import type { Answer, Call } from '../src/system/outcome.ts';

/** Files in directories, which are the keys. */
export interface FileOperations {
  /** Makes an empty file, known by the number `file` for good; `fail` where the name is taken. */
  create(
    directory: string,
    request: { readonly name: string; readonly file: number },
    call: Call,
  ): Answer<void>;
  /** Gives the file, and where the record is in it; `fail` where there is no such file. */
  append(
    directory: string,
    request: { readonly name: string; readonly record: number },
    call: Call,
  ): Answer<{ readonly file: number; readonly offset: number }>;
  /** The file, and its records with their places; `fail` where there is no such file. */
  read(
    directory: string,
    request: { readonly name: string },
    call: Call,
  ): Answer<{
    readonly file: number;
    readonly records: readonly (readonly [offset: number, record: number])[];
  }>;
  /** `fail` where there is no such file, or the new name is taken. */
  rename(
    directory: string,
    request: { readonly name: string; readonly to: string },
    call: Call,
  ): Answer<void>;
  /** `fail` where there is no such file. */
  delete(directory: string, request: { readonly name: string }, call: Call): Answer<void>;
}
