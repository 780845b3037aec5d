// One service of a Compose project. A problem in one field is reported, and the others are still read.

import { messageOf } from '../../../base/errors.ts';
import { type SplitCommand, splitCommand } from '../../../base/split-command.ts';
import type { ServerProcess } from '../../../runtime/implementation.ts';
import type { ComposeValue } from '../files/compose-value.ts';
import { readJobSettings } from '../recognize/jobs.ts';
import type { ComposeContext, ComposeService } from '../types.ts';
import { durationOf, sizeOf } from './amounts.ts';
import { readContainer } from './container.ts';
import { readDependencies } from './dependencies.ts';
import { readEnvironment } from './environment.ts';
import { checkKeys, checkServiceFields, NESTED_LEFT_OUT } from './fields.ts';
import { readGranted } from './granted.ts';
import { readHealthcheck, readHealthTiming } from './healthcheck.ts';
import { checkIsolation, HOST_DEVICES } from './isolation.ts';
import { readNetworks } from './networks.ts';
import { readPorts } from './ports.ts';
import { readRestartPolicy } from './restart-policy.ts';
import { readSource } from './source.ts';

/** The result is complete only if no problem was reported. Throws an `InputError`. */
export function readService(at: ComposeValue, context: ComposeContext): ComposeService {
  const { findings } = context;
  const part = <T>(read: (service: ComposeValue, context: ComposeContext) => T) =>
    findings.attempt(() => read(at, context));
  const text = (name: string) => part(() => at.field(name)?.text()) || undefined;
  part(checkName);
  checkServiceFields(at);
  checkIsolation(at, context);
  const source = part(readSource);
  const args = part(() => wordsOf(at.field('command'), context)) ?? [];
  const entrypoint = part(() => wordsOf(at.field('entrypoint'), context));
  const { replicas = 1, memoryBytes = 0 } = part(readDeployment) ?? {};
  const healthcheck = part(readHealthcheck);
  const container = readContainer(at, context);
  const granted = part(readGranted) ?? { mounts: [], files: {} };
  const { aliases = [], fixedAddresses = [] } = part(readNetworks) ?? {};
  const [user, hostname, containerName] = ['user', 'hostname', 'container_name'].map(text);
  const grace = at.field('stop_grace_period');
  const process: ServerProcess = {
    name: 'main',
    sources: source === undefined ? [] : [source],
    args,
    env: part(readEnvironment) ?? {},
    files: granted.files,
    ...(user === undefined ? {} : { user }),
    ...(memoryBytes === 0 ? {} : { memoryBytes }),
    stop: {
      signal: text('stop_signal') ?? 'SIGTERM',
      ...(text('stop_signal') === undefined && { prefersImage: true }),
      graceMs: part(() => grace && durationOf(grace)) ?? 10_000,
    },
    ...(healthcheck === undefined ? {} : { healthcheck }),
    container: {
      ...container,
      ...(entrypoint === undefined ? {} : { entrypoint }),
      mounts: [...container.mounts, ...granted.mounts],
      ...(granted.fileAccess && { fileAccess: granted.fileAccess }),
    },
  };
  return {
    name: at.key,
    at,
    replicas,
    process,
    ports: part(() => readPorts(at, source, [...(entrypoint ?? []), ...args], context)) ?? [],
    ...(hostname === undefined ? {} : { hostname }),
    aliases: containerName === undefined ? aliases : [...aliases, containerName],
    ...(fixedAddresses.length === 0 ? {} : { fixedAddresses }),
    grantedTargets: granted.mounts.map(({ target }) => target),
    restartPolicy: part(readRestartPolicy) ?? null,
    healthTiming: part(readHealthTiming) ?? {},
    job: part(readJobSettings) ?? null,
    after: part(readDependencies) ?? [],
  };
}

/** Compose's rule. Names that end in `-sandbox` are taken by a run's own containers. */
function checkName(service: ComposeValue): void {
  if (/^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(service.key) && !service.key.endsWith('-sandbox')) return;
  const hint = 'use letters, digits, hyphens, dots and underscores, and no -sandbox at the end';
  throw service.problem(`the service name ${service.key} is not supported`, hint);
}

function wordsOf(
  at: ComposeValue | null,
  { findings }: ComposeContext,
): readonly string[] | undefined {
  if (at === null) return undefined;
  if (at.isList) return at.words();
  const text = at.text();
  let command: SplitCommand;
  try {
    command = splitCommand(text);
  } catch (error) {
    throw at.problem(messageOf(error), 'correct the quoting, or write the command as a list');
  }
  if (command.cutAt !== null) {
    findings.note(
      at,
      `${at.key} ends at the unquoted ${command.cutAt}, as in Compose; use sh -c to run a shell`,
    );
  }
  return command.words;
}

function readDeployment(service: ComposeValue, { findings }: ComposeContext) {
  const deploy = service.field('deploy');
  const resources = deploy?.field('resources') ?? null;
  const limits = resources?.field('limits') ?? null;
  if (deploy !== null)
    checkKeys(deploy, ['replicas', 'resources', 'restart_policy'], NESTED_LEFT_OUT.deploy);
  if (resources !== null) checkKeys(resources, ['limits'], NESTED_LEFT_OUT['deploy.resources']);
  if (limits !== null) checkKeys(limits, ['memory'], NESTED_LEFT_OUT['deploy.resources.limits']);
  const devices = resources?.field('reservations')?.field('devices') ?? null;
  if (devices !== null) findings.refuse(service.key, devices.atKey, HOST_DEVICES);
  const memory = limits?.field('memory') ?? service.field('mem_limit');
  return {
    replicas: (deploy?.field('replicas') ?? service.field('scale'))?.whole(0, 99) ?? 1,
    memoryBytes: memory === null ? 0 : sizeOf(memory),
  };
}
