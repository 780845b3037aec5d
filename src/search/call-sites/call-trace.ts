// Collects the calls of a replay, and selects those that lead from a violation to the user's code.

import { dirname, posix, relative } from 'node:path';
import { objectIn } from '../../base/json.ts';
import { activeSecrets } from '../../base/secrets/active.ts';
import { type StepPoint, serviceOf } from '../../faults/vocabulary/point.ts';
import type { Op } from '../../history/types.ts';
import type { Registry } from '../../registry/registry.ts';
import type { CallSite } from '../../run/findings/origin.ts';
import { namePattern } from '../../run/points/files/file-pattern.ts';
import type { ProgramCall } from '../../runtime/observation/program-calls.ts';
import type { SimulateOptions } from '../simulate.ts';
import type { NamedRequest } from './requests.ts';

const SHOWN = { before: 6, after: 4 };
/** A sweep's file operations, where they differ from the program's system calls. */
const SYSTEM_CALLS: Readonly<Record<string, readonly string[]>> = {
  create: ['open'],
  remove: ['unlink'],
  'sync-directory': ['sync'],
  truncate: ['truncate', 'open'],
};

export class CallTrace {
  readonly history: Op[] = [];
  /** The options that make a simulation fill this trace. */
  readonly listeners: Pick<SimulateOptions, 'observer' | 'onCall'> = {
    observer: { op: (op) => this.history.push(op) },
    onCall: (call) => this.#calls.push({ ...call, name: redacted(call.name) }),
  };
  readonly #calls: ProgramCall[] = [];
  readonly #project: string;

  constructor({ config }: Registry) {
    this.#project = config === null ? process.cwd() : (config.folder ?? dirname(config.path));
  }

  /** The calls for this request around a time. The ids in a call count more than its context. */
  ofRequest({ id }: NamedRequest, time: number): readonly CallSite[] {
    const known = new Set(this.history.map(({ value }) => String(objectIn(value)['id'])));
    const calls = this.#calls.filter(({ ids, servedIds }) =>
      (ids.some((each) => known.has(each)) ? ids : servedIds).includes(id),
    );
    return [
      ...calls.filter((call) => call.time <= time).slice(-SHOWN.before),
      ...calls.filter((call) => call.time > time).slice(0, SHOWN.after),
    ].map((call) => this.#siteOf(call));
  }

  /** The last distinct calls of these nodes up to a time, for any request. */
  before(nodes: readonly string[], time: number): readonly CallSite[] {
    const last = new Map<string, ProgramCall>();
    for (const call of this.#calls) {
      if (call.time <= time && nodes.includes(call.node) && call.stack.length > 0)
        last.set(JSON.stringify([call.node, call.name, call.stack[0]]), call);
    }
    const kept = new Set(last.values());
    return this.#calls
      .filter((call) => kept.has(call))
      .slice(-SHOWN.before)
      .map((call) => this.#siteOf(call));
  }

  /** The call at which a sweep injected a fault at this time. */
  atPoint(point: StepPoint, time: number): CallSite | undefined {
    const made = this.#calls.filter((call) => call.time <= time && isAt(point, call));
    const last = made.at(-1);
    if (last === undefined || last.stack.length === 0) return undefined;
    const rivals = made.filter((call) => call.time === last.time);
    const isAmbiguous = new Set(rivals.map(({ stack }) => JSON.stringify(stack[0]))).size > 1;
    return isAmbiguous ? undefined : this.#siteOf(last);
  }

  #siteOf({ time, node, name, stack, directory }: ProgramCall): CallSite {
    // The files of an image, for example, are not in the project.
    const isOutside = (path: string): boolean => relative(this.#project, path).startsWith('..');
    const baseOf = (file: string): string =>
      isOutside(directory) && isOutside(file) ? directory : this.#project;
    const lines = stack.map(({ file, line }) => ({ file: relative(baseOf(file), file), line }));
    return { time, node, name, stack: lines };
  }
}

/** A path or a key may contain a secret of the run in progress. */
function redacted(name: string): string {
  return [...activeSecrets].reduce((text, secrets) => secrets.redact(text), name);
}

function isAt(point: StepPoint, { kind, node, name, shape }: ProgramCall): boolean {
  if (node !== serviceOf(point)) return false;
  if (point.kind === 'calls')
    return kind === 'request' && name === point.call.name && (point.call.shape ?? shape) === shape;
  const operations = SYSTEM_CALLS[point.operation] ?? [point.operation];
  const [operation = '', ...file] = name.split(' ');
  return (
    kind === 'file' &&
    operations.includes(operation) &&
    namePattern(file.join(' ')) === posix.basename(point.file)
  );
}
