// Where the image of a service comes from: `image` or `build`.

import { resolve } from 'node:path';
import type { BuildSettings, ServerSource } from '../../../runtime/implementation.ts';
import type { ComposeValue } from '../files/compose-value.ts';
import { isRemote } from '../files/load-files.ts';
import { longForm } from '../files/merge.ts';
import type { ComposeContext, ComposeService } from '../types.ts';
import { sizeOf } from './amounts.ts';
import { ulimitOf, withSettings } from './container.ts';
import { definedValues, readPairs } from './environment.ts';
import { checkKeys, NESTED_LEFT_OUT, NO_UPDATES } from './fields.ts';
import { hostEntriesOf } from './isolation.ts';

const BUILD_FIELDS = [
  'context',
  'dockerfile',
  'args',
  'target',
  'tags',
  'extra_hosts',
  'network',
  'shm_size',
  'ulimits',
];

/** Undefined if the problem has been reported elsewhere. Throws an `InputError`. */
export function readSource(
  service: ComposeValue,
  { files, environment }: ComposeContext,
): ServerSource | undefined {
  const written = service.field('build');
  if (written === null) {
    const name = service.field('image')?.text() ?? '';
    if (name !== '') return { kind: 'image', name };
    if (service.field('extends') !== null || service.field('provider') !== null) return undefined;
    throw service.problem(`${service.key} has neither an image nor a build`, 'add image:');
  }
  const build = longForm(written, 'build');
  checkKeys(build, BUILD_FIELDS, NESTED_LEFT_OUT.build);
  const folder = build.field('context');
  if (folder !== null && isRemote(folder.text())) {
    throw folder.problem(
      'remote build contexts are not supported',
      'clone it into the project, or use image:',
    );
  }
  const context = files.require(
    folder === null ? files.locate(service, '.', '.') : files.locate(folder),
    'folder',
  );
  const file = build.field('dockerfile');
  const path = resolve(context, file?.text() ?? 'Dockerfile');
  const shown = `${file?.written ?? 'Dockerfile'} in ${folder?.written ?? '.'}`;
  const dockerfile = files.require(files.locate(file ?? build, path, shown), 'file');
  const args = definedValues(readPairs(build.field('args'), environment));
  const target = build.field('target')?.text() ?? '';
  const settings = readBuildSettings(build);
  return {
    kind: 'build',
    dockerfile,
    context,
    ...(written.isMap ? { args } : {}),
    ...(target === '' ? {} : { target }),
    ...(Object.keys(settings).length > 0 && { settings }),
  };
}

function readBuildSettings(build: ComposeValue): BuildSettings {
  const { findings } = build.parts.origin;
  const ignore = (at: ComposeValue, subject: string): void =>
    findings.note(
      at,
      `${subject} is ignored: builds get no extra access to the host or its networks; if the build needs it, build the image yourself`,
    );
  const extraHosts = hostEntriesOf(build, (at) => ignore(at, 'host-gateway in a build'));
  const [network, size, limits] = ['network', 'shm_size', 'ulimits'].map((name) =>
    build.field(name),
  );
  if (network && !['', 'default', 'none'].includes(network.text()))
    ignore(network, 'build.network');
  return {
    ...(extraHosts.length > 0 && { extraHosts }),
    ...(network?.text() === 'none' && { isOffline: true }),
    ...(size && { shmBytes: sizeOf(size) }),
    ...(limits && { ulimits: limits.fields().map(([, limit]) => ulimitOf(limit)) }),
  };
}

/** A service whose `image` another service builds uses that build: there is nothing to pull. */
export function withBuiltImages(services: readonly ComposeService[]): readonly ComposeService[] {
  const builders = services.filter(({ process }) => process.sources[0]?.kind === 'build');
  return services.map((service) => {
    if (builders.includes(service)) return service;
    const [image = ''] = imageNamesOf(service);
    const builder = builders.find((other) => imageNamesOf(other).includes(image));
    if (builder === undefined) return service;
    const ports = service.ports.length > 0 ? service.ports : builder.ports;
    return { ...service, ports, process: { ...service.process, sources: builder.process.sources } };
  });
}

/** Applies `pull_policy: never`, unless another service may pull the same image. Notes other policies. */
export function withPullPolicies(
  services: readonly ComposeService[],
  { findings }: ComposeContext,
): readonly ComposeService[] {
  const local = findings.each(services, (service) => {
    const at = service.at.field('pull_policy');
    if (at === null || ['', 'build'].includes(at.text())) return [];
    const isBuilt = service.process.sources[0]?.kind === 'build';
    if (at.text() === 'never') return isBuilt ? [] : [service];
    if (isBuilt)
      findings.note(
        at,
        "pull_policy is ignored: the image is built, so that the project's current code is tested",
      );
    else if (!['missing', 'if_not_present'].includes(at.text()))
      findings.note(at, `pull_policy is ignored: ${NO_UPDATES}`);
    return [];
  });
  const pulled = new Set(
    services.filter((service) => !local.includes(service)).flatMap(imageNamesOf),
  );
  return services.map((service) =>
    imageNamesOf(service).every((name) => pulled.has(name))
      ? service
      : withSettings(service, { isNeverPulled: true }),
  );
}

function imageNamesOf({ at }: ComposeService): readonly string[] {
  const names = [at.field('image'), ...(at.field('build')?.field('tags')?.oneOrMore() ?? [])];
  return names.flatMap((name) => name?.scalar?.text.replace(/:latest$/, '') || []);
}
