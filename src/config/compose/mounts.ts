// What a service of a Compose file finds mounted: volumes, files of the project, secrets, configs.

import type { ServerMount } from '../../runtime/implementation.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { readSize } from './amounts.ts';
import { projectFile } from './project-file.ts';
import type { ComposeContext } from './types.ts';

/** Of `volumes`; those in memory by their options. */
export interface Mounts {
  readonly mounts: readonly ServerMount[];
  readonly tmpfs: Readonly<Record<string, string>>;
}

export function readVolumes(list: LocatedValue | null, context: ComposeContext): Mounts {
  const mounts: ServerMount[] = [];
  const tmpfs: Record<string, string> = {};
  for (const at of list?.items() ?? []) {
    const wanted = at.isMap ? longVolume(at) : shortVolume(at);
    if (!wanted.target.startsWith('/')) {
      throw at.problem(
        `${wanted.target || 'it'} is no absolute path`,
        'write it as data:/var/lib/data',
      );
    }
    if (wanted.type === 'tmpfs') tmpfs[wanted.target] = wanted.options ?? '';
    else mounts.push(mountOf(at, wanted, context));
  }
  return { mounts, tmpfs };
}

interface WantedVolume {
  readonly type: string;
  readonly source: string | null;
  readonly target: string;
  readonly isReadOnly: boolean;
  readonly options?: string;
}

/** `data:/var/lib/data`, `./init.sql:/init.sql:ro`, `/var/lib/data` */
function shortVolume(at: LocatedValue): WantedVolume {
  const parts = at.text().split(':');
  if (parts.length === 1)
    return { type: 'volume', source: null, target: at.text(), isReadOnly: false };
  const [source = '', target = '', mode = 'rw'] = parts;
  const words = mode.split(',');
  // Labels for SELinux mean nothing to what is only read.
  const strange = words.find((word) => !['ro', 'rw', 'z', 'Z'].includes(word));
  if (strange !== undefined || parts.length > 3) {
    throw at.problem(`${at.text()} is no volume`, 'write it as SOURCE:TARGET, or SOURCE:TARGET:ro');
  }
  const type = /^[./~]/.test(source) ? 'bind' : 'volume';
  return { type, source, target, isReadOnly: words.includes('ro') };
}

const LONG_FIELDS = ['type', 'source', 'target', 'read_only', 'tmpfs'];

function longVolume(at: LocatedValue): WantedVolume {
  const strange = at.fields().find(([name]) => !LONG_FIELDS.includes(name));
  if (strange !== undefined) {
    const hint = `of a volume there can be ${LONG_FIELDS.join(', ')}`;
    throw at.keyProblem(strange[0], `${strange[0]} is not done here`, hint);
  }
  const type = at.field('type')?.text() ?? 'volume';
  if (!['volume', 'bind', 'tmpfs'].includes(type)) {
    throw at.problem(`there are no volumes of the type ${type} here`, 'take volume, bind or tmpfs');
  }
  const options = optionsOf(at.field('tmpfs'));
  return {
    ...{ type, source: at.field('source')?.text() ?? null },
    target: at.field('target')?.text() ?? '',
    isReadOnly: at.field('read_only')?.flag() ?? false,
    ...(options === '' ? {} : { options }),
  };
}

function optionsOf(tmpfs: LocatedValue | null): string {
  const options = (tmpfs?.fields() ?? []).map(([name, at]) => {
    const bytes = name === 'size' ? readSize(at.text()) : null;
    if (bytes !== null) return `size=${bytes}`;
    if (name === 'mode') return `mode=${at.text()}`;
    throw at.problem(`${name} ${at.text()} is none of a tmpfs`, 'write it as size: 64m');
  });
  return options.join(',');
}

function mountOf(
  at: LocatedValue,
  { type, source, target, isReadOnly }: WantedVolume,
  { folder, volumes }: ComposeContext,
): ServerMount {
  if (type === 'volume') {
    if (source === null) return { target };
    if (volumes.has(source)) return { target, volume: source, isReadOnly };
    throw at.problem(
      `there is no volume ${source}`,
      `name it under volumes: at the top of the file`,
    );
  }
  if (!isReadOnly) {
    const hint = 'add :ro, or keep data in a named volume';
    throw at.problem(`nodes may not write to ${source}: all runs would share it`, hint);
  }
  return { target, path: projectFile(folder, at, source ?? ''), isReadOnly };
}

const GRANT_FIELDS = ['source', 'target'];

/** `secrets` and `configs` of a service: each a file that is only read. */
export function readGranted(
  kind: 'secrets' | 'configs',
  list: LocatedValue | null,
  { files }: ComposeContext,
): readonly ServerMount[] {
  return (list?.items() ?? []).map((at) => {
    const strange = at.isMap
      ? at.fields().find(([name]) => !GRANT_FIELDS.includes(name))
      : undefined;
    if (strange !== undefined) {
      const hint = 'there can be source and target; all may read it';
      throw at.keyProblem(strange[0], `${strange[0]} is not done here`, hint);
    }
    const source = at.isMap ? (at.field('source')?.text() ?? '') : at.text();
    const path = files[kind].get(source);
    if (path === undefined) {
      throw at.problem(
        `there is none of the ${kind} named ${source}`,
        `name it under ${kind}: at the top`,
      );
    }
    const wanted = at.isMap ? at.field('target')?.text() : undefined;
    const usual = kind === 'secrets' ? '/run/secrets' : '';
    const target = wanted?.startsWith('/') ? wanted : `${usual}/${wanted ?? source}`;
    return { target, path, isReadOnly: true };
  });
}
