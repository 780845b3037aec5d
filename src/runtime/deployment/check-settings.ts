// Compares the settings that a deployment uses with what its runtime does with them.

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { CapabilityError } from '../../base/errors.ts';
import type { NodeId } from '../../node/types.ts';
import type { ServerMount, ServerProcess } from '../implementation.ts';
import { imageOf } from '../sim/stepped/postgresql/settings.ts';
import { redisCommandOf } from '../sim/stepped/redis/command-line.ts';
import type { DeployedNode, Deployment } from './deployment.ts';
import { type Executor, SETTINGS, type Setting } from './settings.ts';

type Values = Partial<Record<Setting, unknown>>;

const SIMULATED_SYSCTL = /^net\.ipv4\.tcp_keepalive_(time|intvl|probes)$/;
const DATABASE_FILES = ['dump.rdb', 'appendonly.aof', 'appendonlydir', 'PG_VERSION', 'pgdata'];

/** One note for each reason for which the runtime ignores settings. */
export function ignoredSettings(deployment: Deployment): readonly string[] {
  return unapplied(deployment, 'ignored').map(
    (text) => `the ${deployment.runtime} runtime ignores ${text}`,
  );
}

/** Throws a `CapabilityError` that names all settings that the runtime refuses. */
export function checkSettings(deployment: Deployment): void {
  const texts = unapplied(deployment, 'refused');
  if (texts.length === 0) return;
  throw new CapabilityError({
    message: `the ${deployment.runtime} runtime does not support ${texts.join('; ')}`,
    hint: 'use --runtime docker, or remove those settings',
  });
}

/** Texts such as `ulimits (db), memory (app, db): REASON`. */
function unapplied(deployment: Deployment, kind: 'ignored' | 'refused'): readonly string[] {
  const byReason = new Map<string, Map<string, Set<NodeId>>>();
  for (const { id, setting, executor } of usedSettings(deployment)) {
    const { name, [executor]: handling } = SETTINGS[setting];
    if (handling.kind !== kind) continue;
    const byName = byReason.get(handling.reason) ?? new Map<string, Set<NodeId>>();
    byReason.set(
      handling.reason,
      byName.set(name, (byName.get(name) ?? new Set<NodeId>()).add(id)),
    );
  }
  return [...byReason].map(([reason, byName]) => {
    const settings = [...byName].map(([name, ids]) => `${name} (${[...ids].join(', ')})`);
    return `${settings.join(', ')}: ${reason}`;
  });
}

function* usedSettings(
  deployment: Deployment,
): Generator<{ readonly id: NodeId; readonly setting: Setting; readonly executor: Executor }> {
  // Attached nodes have no processes, and so none of these settings.
  if (deployment.runtime === 'attach' || deployment.runtime === 'kubernetes') return;
  for (const node of deployment.all()) {
    if (isStub(deployment, node.id)) continue;
    for (const process of node.processes) {
      const isStepped = deployment.runtime === 'sim' && isDatabase(process);
      const executor = isStepped ? 'simDatabase' : deployment.runtime;
      const values = { ...valuesOfNode(deployment, node), ...valuesOfProcess(process, executor) };
      for (const setting of Object.keys(SETTINGS) as Setting[]) {
        if (isSet(values[setting])) yield { id: node.id, setting, executor };
      }
    }
  }
}

function valuesOfNode(deployment: Deployment, node: DeployedNode): Values {
  const { services } = deployment;
  return {
    ...services,
    ...node,
    helpers: services.helpers?.includes(node.id),
    jobs: Object.hasOwn(services.jobs ?? {}, node.id),
    possibleJobs: services.possibleJobs?.includes(node.id),
    optionalHelpers: services.optionalHelpers?.includes(node.id),
    healthTimings: services.healthTimings?.[node.id],
    after: node.after?.filter(({ on }) => !isStub(deployment, on)),
  };
}

function valuesOfProcess(process: ServerProcess, executor: Executor): Values {
  const { container } = process;
  const sysctls = Object.keys(container?.sysctls ?? {});
  return {
    ...process,
    ...container,
    sysctls: sysctls.filter((name) => executor === 'process' || !SIMULATED_SYSCTL.test(name)),
    storedData: executor === 'simDatabase' && container?.mounts?.some(holdsDatabase),
  };
}

function holdsDatabase({ target, path, copyOf: source = path }: ServerMount): boolean {
  if (source === undefined) return false;
  return DATABASE_FILES.some((name) =>
    existsSync(name === basename(target) ? source : join(source, name)),
  );
}

/** Whether the simulator would step this process as Redis or PostgreSQL. */
export function isDatabase(process: ServerProcess): boolean {
  return imageOf(process) !== null || redisCommandOf(process) !== null;
}

/** Ordeal describes a stub for each runtime itself, and starts it first. */
function isStub({ services }: Deployment, id: NodeId): boolean {
  return services.stubs?.some((stub) => stub.id === id) === true;
}

function isSet(value: unknown): boolean {
  return typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value);
}
