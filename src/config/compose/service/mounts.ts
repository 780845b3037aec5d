// The `volumes` of a service. No mount lets a service change the user's files, or read files outside
// the project.

import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type { ServerMount } from '../../../runtime/implementation.ts';
import type { ComposeValue } from '../files/compose-value.ts';
import { contains } from '../files/project-file.ts';
import type { ComposeContext, ComposeService } from '../types.ts';
import { sizeOf } from './amounts.ts';
import { checkKeys, NESTED_LEFT_OUT } from './fields.ts';
import { ENGINE_SOCKET } from './isolation.ts';
import { isExternal } from './networks.ts';

const SOCKET = /(^|[/\\])((docker|podman|containerd|crio)\.sock(\.raw)?|docker_engine)$/;
const TIME_ZONE = ['/etc/localtime', '/etc/timezone', '/usr/share/zoneinfo'];
/** Those after `nocopy` concern SELinux, macOS caching and propagation, and are ignored. */
const OPTION = /^(ro|rw|nocopy|z|Z|cached|delegated|consistent|r?(shared|slave|private))$/;
/** `[SOURCE:]TARGET[:OPTIONS]`. The source may start with a Windows drive. */
const SHORT_FORM = /^(?:((?:[a-z]:(?=\\|\/.*:\/))?[^:]+):)?([^:]+)(?::([^:]+))?$/i;

export interface Mounts {
  readonly mounts: readonly ServerMount[];
  /** Mount options by target. */
  readonly tmpfs: Readonly<Record<string, string>>;
}

interface Volume {
  readonly at: ComposeValue;
  readonly type: string;
  readonly source: string | null;
  /** The source as messages name it. */
  readonly shown: string;
  readonly target: string;
  readonly isReadOnly: boolean;
  readonly startsEmpty: boolean;
}

export function readVolumes(service: ComposeValue, context: ComposeContext): Mounts {
  const { findings } = context;
  const listed = findings.each(service.field('volumes')?.items() ?? [], (at) => {
    const volume = at.isMap ? longVolume(at) : shortVolume(at);
    if (volume.target.startsWith('/')) return [{ ...volume, target: posix.resolve(volume.target) }];
    throw at.problem(
      'volumes: expected an absolute path in the container',
      'write it as data:/var/lib/data',
    );
  });
  const volumes = [...new Map(listed.map((volume) => [volume.target, volume])).values()];
  const tmpfs = findings.each(volumes, ({ type, target, at }) =>
    type === 'tmpfs' ? [[target, tmpfsOptions(at.field('tmpfs'))] as const] : [],
  );
  const mounts = findings.each(volumes, (volume) => {
    if (volume.type === 'tmpfs') return [];
    return volume.type === 'volume'
      ? [namedVolume(volume, context)]
      : bindMount(service.key, volume, context);
  });
  return { mounts, tmpfs: Object.fromEntries(tmpfs) };
}

function shortVolume(at: ComposeValue): Volume {
  const [, source = null, target, mode = 'rw'] = SHORT_FORM.exec(at.text()) ?? [];
  const options = mode.split(',');
  if (target === undefined || !options.every((option) => OPTION.test(option))) {
    throw at.invalid('SOURCE:TARGET or SOURCE:TARGET:ro');
  }
  const type = /^([./~\\]|[a-z]:)/i.test(source ?? '') ? 'bind' : 'volume';
  const shown = at.written.replace(/:\/[^:}]*(:[\w,]+)?$/, '');
  return {
    at,
    type,
    source,
    shown,
    target,
    isReadOnly: options.includes('ro'),
    startsEmpty: options.includes('nocopy'),
  };
}

function longVolume(at: ComposeValue): Volume {
  checkKeys(at, [
    'type',
    'source',
    'target',
    'read_only',
    'tmpfs',
    'bind',
    'volume',
    'consistency',
  ]);
  const options = at.field('volume');
  if (options !== null) checkKeys(options, ['nocopy'], NESTED_LEFT_OUT['volumes.volume']);
  const type = at.field('type');
  if (type !== null && !['volume', 'bind', 'tmpfs'].includes(type.text()))
    throw type.invalid('volume, bind or tmpfs');
  const source = at.field('source');
  return {
    // Paths start from the folder of the file that has this entry.
    at,
    type: type?.text() ?? 'volume',
    source: source?.text() || null,
    shown: source?.written ?? '',
    target: at.field('target')?.text() ?? '',
    isReadOnly: at.field('read_only')?.flag() ?? false,
    startsEmpty: options?.field('nocopy')?.flag() ?? false,
  };
}

function tmpfsOptions(tmpfs: ComposeValue | null): string {
  if (tmpfs === null) return '';
  checkKeys(tmpfs, ['size', 'mode']);
  const [size, mode] = [tmpfs.field('size'), tmpfs.field('mode')];
  return [
    ...(size === null ? [] : [`size=${sizeOf(size)}`]),
    ...(mode === null ? [] : [`mode=${mode.whole(0, 0o7777).toString(8)}`]),
  ].join(',');
}

function namedVolume(
  { at, source, shown, target, isReadOnly, startsEmpty }: Volume,
  { tree, findings }: ComposeContext,
): ServerMount {
  if (source === null) return { target, ...(startsEmpty && { startsEmpty }) };
  const declared = new Map(tree.field('volumes')?.fields()).get(source);
  if (declared === undefined) {
    throw at.problem(
      `unknown volume ${shown}`,
      'declare it under the top-level volumes, or start a path with ./',
    );
  }
  const options = declared.field('driver_opts');
  if (options !== null && /\br?bind\b/.test(options.field('o')?.text() ?? '')) {
    const message = `driver_opts binds the volume ${source} to a folder of the host, which a run would change`;
    throw options.atKey.problem(
      message,
      'remove driver_opts, or mount a folder of the project: ./data:/data',
    );
  }
  const hasDriver = options !== null || (declared.field('driver')?.text() ?? 'local') !== 'local';
  const isPrepared = hasDriver || isExternal(declared);
  if (isPrepared || declared.field('name') !== null) {
    findings.note(declared, `the volume ${source} is replaced by an empty one for each run`);
  }
  if (options !== null)
    findings.note(
      options,
      'driver_opts is ignored: storage faults and snapshots need a plain local volume',
    );
  if (startsEmpty && isPrepared)
    findings.note(
      at,
      `nocopy is ignored: the replacement of ${source} needs the image's files and owner`,
    );
  return { target, volume: source, isReadOnly, ...(startsEmpty && !isPrepared && { startsEmpty }) };
}

function bindMount(
  service: string,
  { at, source, shown, target, isReadOnly }: Volume,
  { files, findings }: ComposeContext,
): readonly ServerMount[] {
  if (source === null) throw at.problem('a bind mount needs a source');
  const found = files.locate(at, source, shown);
  const { path, real, kind } = found;
  if (SOCKET.test(path) || SOCKET.test(real)) {
    findings.refuse(service, at, ENGINE_SOCKET);
    return [];
  }
  if (TIME_ZONE.some((zone) => contains(zone, path))) {
    findings.note(at, `${shown} is not mounted: services keep the time zone of their image`);
    return [];
  }
  if (kind === 'special') {
    findings.refuse(
      service,
      at,
      `${shown} is a socket, a device or another special file of the host`,
    );
    return [];
  }
  if (kind === 'file') files.require(found, 'file');
  if (!found.isInside || /^[a-z]:/i.test(source)) {
    findings.note(at, `${shown} is outside of the project: an empty volume takes its place`);
    const volume = `outside-${createHash('sha256').update(real).digest('hex').slice(0, 12)}`;
    return [{ target, volume, isReadOnly }];
  }
  if (kind === 'missing')
    findings.note(at, `${shown} does not exist: each run starts with an empty folder`);
  else if (isReadOnly) return [{ target, path: real, isReadOnly }];
  else
    findings.note(at, 'writable bind mounts are copied for each run, so your files do not change');
  return [{ target, copyOf: real, isReadOnly }];
}

/**
 * Turns a read-only bind mount into a mount of the run's copy if a service writes to the same files,
 * so that it sees the changes, or if the engine would have to create a mount point in it.
 */
export function withSharedCopies(services: readonly ComposeService[]): readonly ComposeService[] {
  const written = services
    .flatMap(({ process }) => process.container?.mounts ?? [])
    .flatMap(({ copyOf, isReadOnly }) => (copyOf === undefined || isReadOnly ? [] : [copyOf]));
  return services.map((service) => {
    const { container } = service.process;
    if (container === undefined) return service;
    const targets = [
      ...container.mounts.map(({ target }) => target),
      ...Object.keys(container.tmpfs),
    ];
    const mounts = container.mounts.map((mount): ServerMount => {
      const { path, target } = mount;
      if (path === undefined || service.grantedTargets.includes(target)) return mount;
      const isWritten = written.some((other) => contains(other, path) || contains(path, other));
      const hasMountPoint = targets.some((other) => other !== target && contains(target, other));
      return isWritten || hasMountPoint ? { target, copyOf: path, isReadOnly: true } : mount;
    });
    return { ...service, process: { ...service.process, container: { ...container, mounts } } };
  });
}
