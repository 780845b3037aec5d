// V8's block coverage of one thread. V8 counts blocks only in functions that it compiles after
// counting has started, so a counter must exist before the code under test is loaded.

import type { Debugger, Profiler } from 'node:inspector';

/** A synchronous call of the inspector protocol. */
export type InspectorCall = (method: string, parameters?: object) => unknown;

export interface CountedScript {
  /** A `file:` URL or an absolute path. */
  readonly url: string;
  /** The code that V8 ran, which a loader may have compiled from the file. */
  readonly text: string;
  /** Outer ranges precede the ranges nested in them. Code outside all ranges did not run. */
  readonly ranges: readonly Profiler.CoverageRange[];
}

export class BlockCounter {
  readonly #call: InspectorCall;
  readonly #texts = new Map<string, string>();

  constructor(call: InspectorCall) {
    this.#call = call;
    call('Profiler.enable');
    call('Profiler.startPreciseCoverage', { callCount: true, detailed: true });
  }

  /** The counts since the previous call, without Node.js itself and node_modules. */
  take(): readonly CountedScript[] {
    const taken = this.#call('Profiler.takePreciseCoverage');
    return (taken as Profiler.TakePreciseCoverageReturnType).result
      .filter(({ url }) => /^(file:|\/)/.test(url) && !url.includes('/node_modules/'))
      .map(({ url, scriptId, functions }) => ({
        url,
        text: this.#texts.get(scriptId) ?? this.#readText(scriptId),
        ranges: functions.flatMap(({ ranges }) => ranges),
      }));
  }

  #readText(scriptId: string): string {
    if (this.#texts.size === 0) {
      // It stays enabled, because disabling the debugger discards V8's block counters.
      this.#call('Debugger.enable');
      this.#call('Debugger.setSkipAllPauses', { skip: true });
    }
    const reply = this.#call('Debugger.getScriptSource', { scriptId });
    const { scriptSource } = reply as Debugger.GetScriptSourceReturnType;
    this.#texts.set(scriptId, scriptSource);
    return scriptSource;
  }
}

let counter: Promise<BlockCounter> | undefined;

export function isCountingBlocks(): boolean {
  return counter !== undefined;
}

/** The counter of this thread. The first call starts it. */
export function threadBlockCounter(): Promise<BlockCounter> {
  counter ??= import('node:inspector').then(({ Session }) => {
    const session = new Session();
    session.connect();
    return new BlockCounter((method, parameters) => {
      let reply: unknown;
      session.post(method, parameters, (error, result) => {
        reply = error ?? result;
      });
      if (reply instanceof Error) throw reply;
      return reply;
    });
  });
  return counter;
}
