// One service of a Compose file. What is not done here is an error that names its line, so that
// nothing is half obeyed.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../base/errors.ts';
import { hintFor } from '../../base/suggest.ts';
import type {
  ContainerSettings,
  Dependency,
  ServerProcess,
  ServerSource,
  Ulimit,
} from '../../runtime/implementation.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { readDuration, readSize } from './amounts.ts';
import { readEnvironment, readPairs } from './environment.ts';
import { COULD_HEAL, FIELDS, LEFT_OUT, REFUSED } from './fields.ts';
import { usualPorts } from './known-images.ts';
import { readGranted, readVolumes } from './mounts.ts';
import { projectFile } from './project-file.ts';
import { splitCommand } from './split-command.ts';
import type { ComposeContext, ComposeService, ServiceDependency } from './types.ts';

/** With none of these a node can undo what is done to it. */
const ALLOWED = [
  ...['AUDIT_WRITE', 'CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'FSETID', 'IPC_LOCK', 'IPC_OWNER', 'KILL'],
  ...['LEASE', 'MKNOD', 'NET_BIND_SERVICE', 'SETFCAP', 'SETGID', 'SETPCAP', 'SETUID'],
  ...['SYS_CHROOT', 'SYS_NICE', 'SYS_RESOURCE'],
];

/** Throws an `InputError`. */
export function readService(at: LocatedValue, context: ComposeContext): ComposeService {
  checkFields(at, context);
  const source = sourceOf(at, context);
  const command = wordsOf(at.field('command'));
  const entrypoint = wordsOf(at.field('entrypoint'));
  const { replicas, memory } = deployOf(at, context);
  const memoryBytes = memory === null ? null : sizeOf(memory);
  const healthcheck = healthcheckOf(at.field('healthcheck'), context);
  const process: ServerProcess = {
    name: 'main',
    sources: [source],
    args: command ?? [],
    env: readEnvironment(at.field('env_file'), at.field('environment'), context),
    files: {},
    ...(at.field('user') === null ? {} : { user: at.field('user')?.text() ?? '' }),
    ...(memoryBytes === null ? {} : { memoryBytes }),
    stop: {
      signal: at.field('stop_signal')?.text() ?? 'SIGTERM',
      graceMs: durationOf(at.field('stop_grace_period')) ?? 10_000,
    },
    ...(healthcheck === null ? {} : { healthcheck }),
    container: containerOf(at, context, entrypoint),
  };
  const hostname = at.field('hostname')?.text();
  return {
    ...{ name: at.key, at, replicas, process },
    ports: portsOf(at, source, [...(entrypoint ?? []), ...(command ?? [])], context),
    ...(hostname === undefined ? {} : { hostname }),
    aliases: [
      ...aliasesOf(at.field('networks')),
      ...[at.field('container_name')?.text() ?? []].flat(),
    ],
    after: dependenciesOf(at.field('depends_on')),
  };
}

function checkFields(at: LocatedValue, context: ComposeContext): void {
  for (const [name, value] of at.fields()) {
    const reason = LEFT_OUT[name];
    if (reason !== undefined) context.note(value, `${name} is left out: ${reason}`);
    else if (FIELDS[name] === undefined && !name.startsWith('x-')) throw notDone(at, name);
  }
}

function notDone(at: LocatedValue, name: string) {
  const reason = REFUSED[name];
  if (reason !== undefined) {
    const hint = `leave ${name} out of the file that is tested`;
    return at.keyProblem(name, `${name} cannot be done here: ${reason}`, hint);
  }
  const near = hintFor(name, Object.keys(FIELDS));
  const hint = near.startsWith('did you mean')
    ? near
    : `leave it out; there can be ${Object.keys(FIELDS).join(', ')}`;
  return at.keyProblem(name, `${name} is not done here`, hint);
}

function sourceOf(at: LocatedValue, { folder, environment }: ComposeContext): ServerSource {
  const build = at.field('build');
  const image = at.field('image');
  if (build === null) {
    if (image === null)
      throw at.problem(`${at.key} has neither an image nor a build`, 'add image:');
    return { kind: 'image', name: image.text() };
  }
  if (!build.isMap) {
    const context = projectFile(folder, build, build.text());
    return { kind: 'build', dockerfile: projectFile(context, build, 'Dockerfile'), context };
  }
  for (const [name] of build.fields()) {
    if (['context', 'dockerfile', 'args', 'target'].includes(name)) continue;
    const hint = 'there can be context, dockerfile, args and target';
    throw build.keyProblem(name, `build.${name} is not done here`, hint);
  }
  const context = projectFile(folder, build, build.field('context')?.text() ?? '.');
  const dockerfile = build.field('dockerfile');
  const target = build.field('target')?.text();
  return {
    kind: 'build',
    dockerfile: projectFile(
      folder,
      dockerfile ?? build,
      join(context, dockerfile?.text() ?? 'Dockerfile'),
    ),
    context,
    args: readPairs(build.field('args'), { environment }),
    ...(target === undefined ? {} : { target }),
  };
}

/** A text is taken apart as a shell would; a list is taken as it is. */
function wordsOf(at: LocatedValue | null): readonly string[] | null {
  if (at === null) return null;
  if (at.isList && at.items().length === 0 && at.key === 'command') {
    throw at.problem('an empty command cannot be told here', 'leave it out, or write the words');
  }
  if (at.isList) return at.items().map((word) => word.text());
  try {
    return splitCommand(at.text());
  } catch (error) {
    throw at.problem(messageOf(error), 'close it');
  }
}

function deployOf(at: LocatedValue, { note }: ComposeContext) {
  const deploy = at.field('deploy');
  const limits = deploy?.field('resources')?.field('limits') ?? null;
  for (const [name, value] of deploy?.fields() ?? []) {
    if (name === 'replicas' || name === 'resources') continue;
    if (name === 'mode' && value.text() === 'replicated') continue;
    if (name !== 'restart_policy' && name !== 'update_config' && name !== 'labels') {
      throw (deploy as LocatedValue).keyProblem(
        name,
        `deploy.${name} is not done here`,
        'leave it out',
      );
    }
    note(value, `deploy.${name} is left out: nothing is deployed again here`);
  }
  for (const [name, value] of deploy?.field('resources')?.fields() ?? []) {
    if (name === 'limits') continue;
    if (value.field('devices') !== null)
      throw value.problem('devices cannot be had here', 'leave them out');
    note(value, `${name} of resources are left out: all nodes share what there is`);
  }
  const unheeded = limits?.fields().find(([name]) => name !== 'memory');
  if (unheeded !== undefined) {
    note(unheeded[1], `the limit of ${unheeded[0]} is left out: all nodes share what there is`);
  }
  const count = deploy?.field('replicas') ?? at.field('scale');
  const replicas = count?.whole(0, 99) ?? 1;
  return { replicas, memory: limits?.field('memory') ?? at.field('mem_limit') };
}

function containerOf(
  at: LocatedValue,
  context: ComposeContext,
  entrypoint: readonly string[] | null,
): ContainerSettings {
  const { mounts, tmpfs } = readVolumes(at.field('volumes'), context);
  const workingDir = at.field('working_dir')?.text();
  const listed = (at.field('tmpfs')?.oneOrMore() ?? []).map((each) => {
    const [path = '', ...options] = each.text().split(':');
    return [path, options.join(':')] as const;
  });
  return {
    ...(entrypoint === null ? {} : { entrypoint }),
    ...(workingDir === undefined ? {} : { workingDir }),
    capAdd: capabilitiesOf(at.field('cap_add')),
    capDrop: (at.field('cap_drop')?.items() ?? []).map((each) => each.text()),
    ulimits: (at.field('ulimits')?.fields() ?? []).map(([, limit]) => ulimitOf(limit)),
    tmpfs: { ...tmpfs, ...Object.fromEntries(listed) },
    mounts: [
      ...mounts,
      ...readGranted('secrets', at.field('secrets'), context),
      ...readGranted('configs', at.field('configs'), context),
    ],
  };
}

function capabilitiesOf(list: LocatedValue | null): readonly string[] {
  return (list?.items() ?? []).map((at) => {
    const name = at.text().toUpperCase().replace(/^CAP_/, '');
    if (ALLOWED.includes(name)) return name;
    throw at.problem(
      `no node may have ${name}: ${COULD_HEAL}`,
      `there can be ${ALLOWED.join(', ')}`,
    );
  });
}

function ulimitOf(at: LocatedValue): Ulimit {
  const limit = (value: LocatedValue | null) => (value ?? at).whole(-1, Number.MAX_SAFE_INTEGER);
  if (!at.isMap) return { name: at.key, soft: limit(at), hard: limit(at) };
  return { name: at.key, soft: limit(at.field('soft')), hard: limit(at.field('hard')) };
}

/** Null where nothing is said; empty where none is wanted. */
function healthcheckOf(
  at: LocatedValue | null,
  { note }: ComposeContext,
): readonly string[] | null {
  if (at === null) return null;
  const known = [
    'test',
    'interval',
    'timeout',
    'retries',
    'start_period',
    'start_interval',
    'disable',
  ];
  const strange = at.fields().find(([name]) => !known.includes(name));
  if (strange !== undefined) {
    throw at.keyProblem(
      strange[0],
      `healthcheck.${strange[0]} is not known`,
      hintFor(strange[0], known),
    );
  }
  const timing = at.fields().find(([name]) => !['test', 'disable'].includes(name));
  if (timing !== undefined) {
    note(
      timing[1],
      'the timing of health checks is left out: they are asked until they are content',
    );
  }
  const test = at.field('test');
  if (at.field('disable')?.flag() === true) return [];
  if (test === null) return null;
  if (!test.isList) return ['/bin/sh', '-c', test.text()];
  const [kind = '', ...words] = test.items().map((word) => word.text());
  if (kind === 'NONE') return [];
  if (kind === 'CMD') return words;
  if (kind === 'CMD-SHELL') return ['/bin/sh', '-c', words.join(' ')];
  throw test.problem(`a test begins with CMD, CMD-SHELL or NONE, not ${kind}`, 'write ["CMD", …]');
}

const CONDITIONS: Readonly<Record<string, Dependency['until']>> = {
  service_started: 'started',
  service_healthy: 'healthy',
  service_completed_successfully: 'completed',
};

function dependenciesOf(at: LocatedValue | null): readonly ServiceDependency[] {
  if (at === null) return [];
  if (at.isList) {
    return at.items().map((each) => ({ service: each.text(), until: 'started', isNeeded: true }));
  }
  return at.fields().map(([service, each]) => {
    const condition = each.field('condition');
    const until = CONDITIONS[condition?.text() ?? 'service_started'];
    const strange = each.fields().find(([name]) => !['condition', 'required'].includes(name));
    if (strange !== undefined) {
      const hint = 'of a dependency there can be condition and required';
      throw each.keyProblem(strange[0], `${strange[0]} of a dependency is not done here`, hint);
    }
    const isNeeded = each.field('required')?.flag() ?? true;
    if (until !== undefined) return { service, until, isNeeded };
    throw (condition as LocatedValue).problem(
      `${condition?.text()} is no condition`,
      hintFor(condition?.text() ?? '', Object.keys(CONDITIONS)),
    );
  });
}

function portsOf(
  at: LocatedValue,
  source: ServerSource,
  words: readonly string[],
  { note }: ComposeContext,
): readonly number[] {
  const published = at.field('ports')?.items() ?? [];
  const [first] = published;
  if (published.some((each) => each.isMap || each.text().includes(':')) && first !== undefined) {
    note(first, 'ports of this machine are left out: clients reach the nodes without them');
  }
  const said = [...published, ...(at.field('expose')?.items() ?? [])].flatMap(containerPorts);
  if (said.length > 0) return [...new Set(said)];
  if (source.kind === 'image') return usualPorts(source.name, words);
  return source.kind === 'build' ? exposedBy(source.dockerfile) : [];
}

/** `80`, `8080:80`, `127.0.0.1:8080:80/tcp`, `3000-3005`; none of UDP. */
function containerPorts(at: LocatedValue): readonly number[] {
  const text = at.isMap
    ? `${at.field('target')?.text() ?? ''}/${at.field('protocol')?.text() ?? 'tcp'}`
    : at.text();
  const [, from, to = from, protocol = 'tcp'] =
    /(?:^|:)(\d{1,5})(?:-(\d{1,5}))?(?:\/(tcp|udp))?$/.exec(text) ?? [];
  const [first, last] = [Number(from), Number(to)];
  if (!(first >= 1 && last <= 65_535 && first <= last && last - first < 100)) {
    throw at.problem(`${text} is no port`, 'write it as "8080", or "8080:80"');
  }
  if (protocol === 'udp') return [];
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** What a Dockerfile says of its ports. */
export function exposedBy(dockerfile: string): readonly number[] {
  const lines = readFileSync(dockerfile, 'utf8').matchAll(/^\s*EXPOSE\s+(.+)$/gim);
  return [...lines].flatMap(([, ports = '']) =>
    [...ports.matchAll(/\b(\d{1,5})(?!\/udp)\b/g)].map(([, port]) => Number(port)),
  );
}

function aliasesOf(at: LocatedValue | null): readonly string[] {
  if (at === null || at.isList) return [];
  return at.fields().flatMap(([, network]) => {
    if (network.value === null) return [];
    const strange = network.fields().find(([name]) => name !== 'aliases');
    if (strange === undefined)
      return (network.field('aliases')?.items() ?? []).map((each) => each.text());
    const hint = 'services reach each other by their names and aliases';
    throw network.keyProblem(strange[0], `${strange[0]} of a network is not done here`, hint);
  });
}

function sizeOf(at: LocatedValue): number {
  const bytes = readSize(at.text());
  if (bytes === null) throw at.problem(`${at.text()} is no size`, 'write it as 512m');
  return bytes;
}

function durationOf(at: LocatedValue | null): number | null {
  if (at === null) return null;
  const milliseconds = readDuration(at.text());
  if (milliseconds === null) throw at.problem(`${at.text()} is no duration`, 'write it as 1m30s');
  return milliseconds;
}
