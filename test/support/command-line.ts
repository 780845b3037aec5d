// The command line inside of this process: a thousand commands in the time that starting twenty
// takes.

import { packageVersion } from '../../src/base/package-root.ts';
import { describeFailure } from '../../src/cli/failure.ts';
import type { Output } from '../../src/cli/output.ts';
import { createProgram } from '../../src/cli/program.ts';
import { plainText } from '../../src/report/line.ts';

export interface Outcome {
  /** What was printed, progress too. */
  readonly text: string;
  /** As `--json` describes it; null where the command came to its end. */
  readonly failure: { readonly code: string; readonly message: string } | null;
}

export async function runCommand(words: readonly string[]): Promise<Outcome> {
  const lines: string[] = [];
  const output: Output = {
    result: (result) => void lines.push(...result.map(plainText)),
    text: (text) => void lines.push(text),
    json: (document) => void lines.push(JSON.stringify(document)),
    progress: (line) => void lines.push(plainText(line)),
    live: null,
  };
  const program = createProgram({ output, version: packageVersion() }, () => undefined);
  try {
    await program.parseAsync(words, { from: 'user' });
    return { text: lines.join('\n'), failure: null };
  } catch (error) {
    const failure = describeFailure(error) as { code: string; message: string; stack?: string[] };
    return { text: [...lines, failure.message, ...(failure.stack ?? [])].join('\n'), failure };
  }
}
