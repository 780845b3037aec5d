// Reads the lines that the engine sends while it pulls, builds or imports an image. A failure is
// one of these lines, not an HTTP status.

import { createInterface } from 'node:readline';
import { clip } from '../../base/text.ts';
import { withDeadline } from '../host/with-deadline.ts';

/** A large image over a slow line. */
export const IMAGE_DEADLINE_MS = 30 * 60_000;

interface ProgressLine {
  /** Deprecated; newer engines send only `errorDetail`. */
  readonly error?: string;
  readonly errorDetail?: { readonly code?: number; readonly message?: string } | null;
}

/** Resolves when the engine is done; rejects with the failure that it reports. */
export function followProgress(input: NodeJS.ReadableStream): Promise<void> {
  const read = async (): Promise<void> => {
    let failure: string | null = null;
    for await (const line of createInterface({ input })) failure ??= failureIn(line);
    if (failure !== null) throw new Error(failure);
  };
  return withDeadline(read(), IMAGE_DEADLINE_MS, 'waiting for the engine');
}

function failureIn(line: string): string | null {
  if (line.trim() === '') return null;
  try {
    const { error, errorDetail } = JSON.parse(line) as ProgressLine;
    if (!error && !errorDetail) return null;
    return errorDetail?.message || error || `error code ${errorDetail?.code ?? 'unknown'}`;
  } catch {
    return `expected JSON from the engine, got ${clip(line, 200)}`;
  }
}
