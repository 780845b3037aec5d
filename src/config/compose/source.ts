// Where the image of a service comes from: `image` or `build`.

import { resolve } from 'node:path';
import type { ServerSource } from '../../runtime/implementation.ts';
import type { ComposeValue } from './compose-value.ts';
import { definedValues, readPairs } from './environment.ts';
import { checkKeys } from './fields.ts';
import { isRemote } from './load-files.ts';
import { longForm } from './merge.ts';
import type { ComposeContext, ComposeService } from './types.ts';

const BUILD_LEFT_OUT = [
  'cache_from',
  'cache_to',
  'extra_hosts',
  'isolation',
  'labels',
  'network',
  'no_cache',
  'no_cache_filter',
  'platforms',
  'provenance',
  'pull',
  'sbom',
  'shm_size',
  'tags',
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
  checkKeys(build, ['context', 'dockerfile', 'args', 'target'], BUILD_LEFT_OUT);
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
  return {
    kind: 'build',
    dockerfile,
    context,
    ...(written.isMap ? { args } : {}),
    ...(target === '' ? {} : { target }),
  };
}

/** A service whose `image` another service builds uses that build: there is nothing to pull. */
export function withBuiltImages(services: readonly ComposeService[]): readonly ComposeService[] {
  const imageOf = ({ at }: ComposeService) =>
    at.field('image')?.scalar?.text.replace(/:latest$/, '');
  const builders = services.filter(({ process }) => process.sources[0]?.kind === 'build');
  return services.map((service) => {
    if (builders.includes(service)) return service;
    const builder = builders.find((other) => imageOf(other) === imageOf(service));
    if (builder === undefined || imageOf(builder) === undefined) return service;
    const ports = service.ports.length > 0 ? service.ports : builder.ports;
    return { ...service, ports, process: { ...service.process, sources: builder.process.sources } };
  });
}
