// Reads the lines that the engine sends while it pulls, builds or imports an image. A failure is
// one of these lines, not an HTTP status.

import { createInterface } from 'node:readline';
import { clip } from '../../../base/text.ts';
import { withDeadline } from '../../host/with-deadline.ts';

/** A large image over a slow line. */
export const IMAGE_DEADLINE_MS = 30 * 60_000;

interface ProgressLine {
  readonly status?: string;
  /** Deprecated; newer engines send only `errorDetail`. */
  readonly error?: string;
  readonly errorDetail?: { readonly code?: number; readonly message?: string } | null;
}

/** Resolves to the last status when the engine is done; rejects with the failure that it reports. */
export function followProgress(input: NodeJS.ReadableStream): Promise<string> {
  const read = async (): Promise<string> => {
    let failure: string | null = null;
    let status = '';
    for await (const text of createInterface({ input })) {
      const line = parseLine(text);
      failure ??= failureIn(line);
      status = line.status ?? status;
    }
    if (failure !== null) throw new Error(failure);
    return status;
  };
  return withDeadline(read(), IMAGE_DEADLINE_MS, 'waiting for the engine');
}

function parseLine(text: string): ProgressLine {
  try {
    return text.trim() === '' ? {} : { ...JSON.parse(text) };
  } catch {
    return { error: `expected JSON from the engine, got ${clip(text, 200)}` };
  }
}

function failureIn({ error, errorDetail }: ProgressLine): string | null {
  if (!error && !errorDetail) return null;
  return errorDetail?.message || error || `error code ${errorDetail?.code ?? 'unknown'}`;
}
