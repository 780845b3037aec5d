// Runs the command line and the web server of a built checkout of Ordeal inside this process. The
// checkout can be this one or a released one.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createRealClock } from '../../../src/base/clock.ts';
import { plainText } from '../../../src/report/line.ts';

export async function openCheckout(root) {
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const { createProgram } = await import(join(root, 'src/cli/program.ts'));

  /** Rejects with the command's error. `json` is the document that `--json` printed. */
  async function ordeal(...words) {
    const outcome = { exitCode: null, json: null, stdout: '', stderr: '' };
    const print = (text) => {
      outcome.stdout += `${text}\n`;
    };
    const output = {
      result: (lines) => print(lines.map(plainText).join('\n')),
      text: print,
      json(document) {
        outcome.json = JSON.parse(JSON.stringify(document));
      },
      progress(line) {
        outcome.stderr += `${plainText(line)}\n`;
      },
      live: null,
    };
    const program = createProgram({ output, version: manifest.version }, (exitCode) => {
      outcome.exitCode = exitCode;
    });
    await program.parseAsync(words, { from: 'user' });
    return outcome;
  }

  /** Serves the runs in `out` while `use` runs. `use` gets a function that requests a path. */
  async function serving(out, use) {
    const { serveRuns } = await import(join(root, 'src/serve/server.ts'));
    const assets = { script: '', style: '' };
    const server = await serveRuns({ out, port: 0, clock: createRealClock(), assets });
    try {
      return await use(async (path) => {
        const response = await fetch(new URL(path, server.url));
        const type = response.headers.get('content-type');
        return { status: response.status, type, text: await response.text() };
      });
    } finally {
      await server.close();
    }
  }

  return { root, manifest, ordeal, serving };
}
