// `ordeal replay --inspect NODE`: checks the flags, and tells the user where to attach a debugger.

import { UsageError } from '../../base/errors.ts';
import { hintFor } from '../../base/suggest.ts';
import { hasOrdinaryPrograms, hasServers } from '../../registry/node-kind.ts';
import type { Registry } from '../../registry/registry.ts';
import { span } from '../../report/line.ts';
import { partsOf } from '../../run/parts.ts';
import type { StoredRun } from '../../run/stored/stored-run.ts';
import type { SimOptions } from '../../runtime/sim/sim-options.ts';
import { programsOf } from '../../search/software-changes.ts';
import type { Output } from '../output.ts';

export interface InspectFlags {
  readonly inspect: string | null;
  readonly inspectPort: number | null;
}

/** The default of `node --inspect`, where debuggers look first. */
const DEFAULT_PORT = 9229;

/** Undefined without `--inspect`. Throws a `UsageError` if the run has no such Node.js program. */
export function inspectionOf(
  output: Output,
  run: StoredRun,
  registry: Registry,
  { inspect: node, inspectPort }: InspectFlags,
): SimOptions['inspect'] {
  if (node === null) {
    if (inspectPort === null) return undefined;
    throw new UsageError({ message: '--inspect-port needs --inspect', hint: 'add --inspect NODE' });
  }
  const names = inspectableNames(run, registry);
  if (!names.includes(node)) {
    const message = `--inspect: '${node}' is not a Node.js program of this run`;
    throw new UsageError({ message, hint: hintFor(node, names) });
  }
  return {
    node,
    port: inspectPort ?? DEFAULT_PORT,
    listening(url) {
      output.progress([span('heading', 'debug '), ` ${node} is waiting for a debugger at ${url}`]);
    },
  };
}

function inspectableNames(
  { test: { spec, facts } }: StoredRun,
  registry: Registry,
): readonly string[] {
  if (spec.runtime !== 'sim') {
    throw new UsageError({
      message: `--inspect needs a simulated run, but this run used the ${spec.runtime} runtime`,
      hint: 'reproduce the failure with ordeal run --runtime sim first',
    });
  }
  const { system } = partsOf(spec, registry);
  if (!hasOrdinaryPrograms(system)) {
    throw new UsageError({
      message: `--inspect: the nodes of ${spec.system} run in Ordeal's own thread`,
      hint: 'debug the whole command: node --inspect-brk node_modules/.bin/ordeal replay RUN',
    });
  }
  const programs = [...programsOf(facts)]
    .filter(([name, identity]) => 'sha256' in identity && !name.includes('@'))
    .map(([name]) => name.replace(/\/.*/, ''));
  return hasServers(system) ? [...new Set(programs), 'clients'] : programs;
}
