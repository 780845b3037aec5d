// Collects the source map links of the user's scripts. They come from V8, because a loader such as
// tsx runs code that is in no file.

import { type Attribution, type Frame, isPackageFile } from '../../call-sites/types.ts';
import { binding, load } from '../internals.ts';

// The program may replace these.
const { parse, stringify } = JSON;
const { pathToFileURL } = load('url');

export class MapLinks {
  readonly #unsent = new Map<string, string>();
  /** Uses the binding, because `node:inspector` must not be loaded before the fence. */
  readonly #connection = new (binding('inspector').Connection)((message: string) => {
    const { url, sourceMapURL } = parse(message).params ?? {};
    if (sourceMapURL && !isPackageFile(url)) this.#unsent.set(url, sourceMapURL);
  });

  constructor() {
    this.#connection.dispatch(stringify({ id: 1, method: 'Debugger.enable' }));
    this.#connection.dispatch(
      stringify({ id: 2, method: 'Debugger.setSkipAllPauses', params: { skip: true } }),
    );
  }

  /** Returns each link only once. */
  take(frames: readonly Frame[]): NonNullable<Attribution['maps']> {
    return frames.flatMap(([script]) => {
      if (this.#unsent.size === 0) return [];
      const url = script.startsWith('file:') ? script : pathToFileURL(script).href;
      const link = this.#unsent.get(url);
      this.#unsent.delete(url);
      return link === undefined ? [] : [[script, link] as const];
    });
  }
}
