// The implementation of `start()`: resolves a request to a system and a runtime.

import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { InputError, UsageError } from '../base/errors.ts';
import { hintFor } from '../base/suggest.ts';
import { openProject } from '../config/compose/open-project.ts';
import { longRunning } from '../config/compose/recognize/jobs.ts';
import { systemNameOf } from '../config/find-config.ts';
import { hasServers, nodeKindOf } from '../registry/node-kind.ts';
import { chooseRuntime } from '../runtime/choose-runtime.ts';
import { withHint } from '../stack/errors.ts';
import { openStack } from '../stack/open-stack.ts';
import type { Stack } from '../stack/types.ts';
import { resolveRequest, warn } from './run.ts';
import type { RunRequest } from './run-request.ts';
import type { ComposeStackRequest, StackRequest } from './stack-request.ts';

const COMMON_FIELDS = ['prepare', 'runtime', 'seed'];
const COMPOSE_FIELDS = [
  'compose',
  'services',
  'without',
  'clock',
  'disks',
  'recoverWithin',
  'startWithin',
];
const SYSTEM_FIELDS = ['system', 'config', 'nodes', 'options', 'image', 'binary', 'zones'];

export async function startRequest(request: StackRequest, signal: AbortSignal): Promise<Stack> {
  try {
    checkFields(request);
    const { prepare = [], ...rest } = request;
    const chosen = await resolveRequest({
      ...('compose' in rest ? fromCompose(rest) : rest),
      nemesis: [],
    });
    const { name } = chosen.system;
    const { runtime: wanted = 'auto' } = chosen.request;
    if (wanted === 'sim' || !hasServers(chosen.system)) {
      const reason = wanted === 'sim' ? 'a simulation has none' : `the nodes of ${name} have none`;
      throw new UsageError({
        message: `start() needs real ports, and ${reason}`,
        hint: 'use run()',
      });
    }
    const { runtime } = await chooseRuntime(wanted, [nodeKindOf(chosen.system, chosen)], {
      progress: () => undefined,
      warn,
    });
    return await openStack({ chosen, runtime, prepare, signal, warn });
  } catch (error) {
    throw withHint(error);
  }
}

function checkFields(request: StackRequest): void {
  const names = Object.keys(request ?? {});
  if (names.includes('compose') === names.includes('system')) {
    const hint = "for example: start({ compose: 'compose.yaml' })";
    throw new UsageError({ message: 'start(): expected either compose or system', hint });
  }
  const known = [...('compose' in request ? COMPOSE_FIELDS : SYSTEM_FIELDS), ...COMMON_FIELDS];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown === undefined) return;
  throw new UsageError({
    message: `start(): unknown field '${unknown}'`,
    hint: hintFor(unknown, known),
  });
}

function fromCompose(request: ComposeStackRequest): RunRequest {
  const { compose, services, without = [], runtime = 'auto', seed, ...definition } = request;
  const [first, ...overrides] = [compose].flat();
  const path = pathOf(first);
  const project = openProject(Array.isArray(compose) ? [path, ...overrides.map(pathOf)] : path, {
    without,
  });
  const nodes = services ?? longRunning([...project.services.values()]).map(({ name }) => name);
  const name = `${systemNameOf(project.name ?? dirname(path))}-stack`;
  const system = { ...definition, name, node: { compose: project, services: nodes } };
  return { system, runtime, ...(seed !== undefined && { seed }) };
}

function pathOf(file: string | { readonly href: string } | undefined): string {
  if (typeof file !== 'string' && file?.href?.startsWith('file:') !== true) {
    throw new UsageError({
      message: `compose: expected a path or a file URL, got ${JSON.stringify(file)}`,
    });
  }
  const path = typeof file === 'string' ? resolve(file) : fileURLToPath(file.href);
  if (existsSync(path)) return path;
  const hint = "for a path relative to the test, use new URL('compose.yaml', import.meta.url)";
  throw new InputError({ message: `compose: ${path} does not exist`, hint });
}
