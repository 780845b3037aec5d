// One test from a program: what `run` of the library does.

import { join } from 'node:path';
import { hostTimestamp } from '../base/clock.ts';
import type { JsonObject } from '../base/json.ts';
import { packageVersion } from '../base/package-root.ts';
import { randomSeed } from '../base/random.ts';
import { registryOf } from '../config/load-config.ts';
import { nemesesNamed, systemNamed, workloadNamed } from '../registry/named.ts';
import { registryFor } from '../registry/open.ts';
import {
  defaultNemeses,
  keptWorkloads,
  promisedSettings,
  runDefaults,
  usualSpec,
} from '../run/defaults.ts';
import { partsOf, type RunParts } from '../run/parts.ts';
import { runTest } from '../run/run.ts';
import { createRunDirectory } from '../run/stored-run.ts';
import type { RunSpec } from '../run/types.ts';
import { chooseRuntime } from '../runtime/choose-runtime.ts';
import type { Capabilities, RuntimeName } from '../runtime/types.ts';
import { simulate } from '../search/simulate.ts';
import type { RunReport, RunRequest } from './run-request.ts';

export async function runRequest(request: RunRequest, signal: AbortSignal): Promise<RunReport> {
  const { system: wanted, seed = randomSeed(), out = runDefaults.out } = request;
  const name = typeof wanted === 'string' ? wanted : wanted.name;
  const registry =
    typeof wanted === 'string'
      ? await registryFor([wanted], null)
      : registryOf({ systems: [wanted] }, { path: join(process.cwd(), 'this program'), text: '' });
  const system = systemNamed(name, registry);
  const { options = {}, nodes = system.nodes.default } = request;
  const [usualWorkload = ''] = keptWorkloads(system, { options, nodes });
  const workload = workloadNamed(request.workload ?? usualWorkload, system, registry);
  nemesesNamed(request.nemesis ?? [], system);
  const kinds = [system.implementation];
  const progress = (): void => undefined;
  const { runtime } = await chooseRuntime(request.runtime ?? 'auto', kinds, { progress });
  const capabilities = await runtime.capabilities(system.implementation);
  const spec = specOf({ ...request, seed }, { system, workload }, runtime.name, capabilities);
  const directory = createRunDirectory(out, spec.system, hostTimestamp(), seed);
  const { results } = await (spec.runtime === 'sim'
    ? simulate(spec, { registry, directory, signal })
    : runTest(spec, {
        ...partsOf(spec, registry),
        ...{ runtime, directory, signal, observer: {}, version: packageVersion() },
      }));
  return {
    ...{ verdict: results.verdict, seed, directory },
    results: results as unknown as JsonObject,
  };
}

function specOf(
  request: RunRequest & { readonly seed: number },
  { system, workload }: Pick<RunParts, 'system' | 'workload'>,
  runtime: RuntimeName,
  capabilities: Capabilities,
): RunSpec {
  const usual = usualSpec(system, runtime, request.seed);
  const { nodes = usual.nodes, nemesis, rate = usual.rate } = request;
  const options = request.options ?? usual.options;
  const usualNemeses = defaultNemeses(capabilities, { system, nodes, options });
  const settings = promisedSettings(system, workload, { options, nodes });
  return {
    ...usual,
    ...{ nodes, rate, options },
    workload: workload.name,
    ...(Object.keys(settings).length === 0 ? {} : { settings }),
    nemesis: nemesis ?? usualNemeses.map(({ name }) => name),
    concurrency: request.concurrency ?? usual.concurrency,
    timeLimitMs: request.timeLimitMs ?? usual.timeLimitMs,
  };
}
