// The `secrets` and `configs` of a service: files that it can only read.

import { posix } from 'node:path';
import { InputError } from '../../../base/errors.ts';
import { formatLimit, LIMITS, type Limit } from '../../../base/input/limits.ts';
import { readText } from '../../../base/input/read-file.ts';
import type { FileAccess, ServerMount } from '../../../runtime/implementation.ts';
import type { ComposeValue } from '../files/compose-value.ts';
import type { ComposeContext } from '../types.ts';
import { checkKeys, noteIgnored } from './fields.ts';

export interface Granted {
  /** Those that come from a file of the project. */
  readonly mounts: readonly ServerMount[];
  /** The content of those that come from a variable or from the Compose file, by target. */
  readonly files: Readonly<Record<string, string>>;
  readonly fileAccess?: Readonly<Record<string, FileAccess>>;
}

/** Each line of a secret is searched for in every log line, in all of its encodings. */
const HIDDEN_FILE: Limit = { ...LIMITS.settings, max: 64 * 1024 };

const ID_MAX = 2 ** 31 - 1;

type Grant =
  ServerMount | { readonly target: string; readonly content: string; readonly access: FileAccess };

export function readGranted(service: ComposeValue, context: ComposeContext): Granted {
  const grants = (['secrets', 'configs'] as const).flatMap((kind) =>
    context.findings.each(service.field(kind)?.items() ?? [], (at) => [grantOf(kind, at, context)]),
  );
  const readOnly = service.field('read_only');
  if (readOnly?.flag() && grants.some((grant) => 'content' in grant)) {
    const message = 'a read_only service can only have secrets and configs that come from a file';
    throw readOnly.atKey.problem(message, 'use file: instead of environment: or content:');
  }
  const access = grants.flatMap((grant) =>
    'access' in grant && Object.keys(grant.access).length > 0 ? [[grant.target, grant.access]] : [],
  );
  return {
    ...(access.length > 0 && { fileAccess: Object.fromEntries(access) }),
    mounts: grants.filter((grant) => !('content' in grant)),
    files: Object.fromEntries(
      grants.flatMap((grant) => ('content' in grant ? [[grant.target, grant.content]] : [])),
    ),
  };
}

function grantOf(
  kind: 'secrets' | 'configs',
  at: ComposeValue,
  { tree, files }: ComposeContext,
): Grant {
  if (at.isMap) checkKeys(at, ['source', 'target', 'uid', 'gid', 'mode']);
  const source = at.field('source') ?? at;
  const declared = tree.field(kind)?.field(source.text()) ?? null;
  if (declared === null) {
    throw at.problem(`${source.written} is not among the top-level ${kind}`, 'declare it there');
  }
  const target = posix.resolve(
    kind === 'secrets' ? '/run/secrets' : '/',
    (at.field('target') ?? source).text(),
  );
  const file = declared.field('file');
  if (file !== null) {
    noteIgnored(at, { 'uid, gid, mode': 'a mounted file keeps its owner and mode, as in Compose' });
    const found = files.locate(file);
    files.require(found, found.kind === 'folder' ? 'folder' : 'file');
    if (kind === 'secrets') hideContent(declared, found.real);
    return { target, path: found.real, isReadOnly: true };
  }
  const variable = declared.field('environment');
  const content =
    variable === null
      ? declared.field('content')?.text(kind === 'secrets' ? 'secret' : declared.key)
      : variable.variable(variable.text(), kind === 'secrets' ? 'secret' : 'unknown');
  if (content !== undefined) return { target, content, access: accessOf(at) };
  if (variable !== null) {
    throw variable.problem(
      `the variable for ${declared.key} is not set`,
      'set it in the shell or in .env',
    );
  }
  throw declared.problem(
    `${declared.key} needs file, environment or content`,
    `external ${kind} are not available in a test`,
  );
}

function accessOf(grant: ComposeValue): FileAccess {
  const [uid, gid, mode] = ['uid', 'gid', 'mode'].map((name) => grant.field(name));
  return {
    ...(uid?.text() ? { uid: uid.whole(0, ID_MAX) } : {}),
    ...(gid?.text() ? { gid: gid.whole(0, ID_MAX) } : {}),
    ...(mode?.text() ? { mode: modeOf(mode) } : {}),
  };
}

/** A string is octal, even without a leading zero. */
function modeOf(at: ComposeValue): number {
  if (at.scalar?.isNumber) return at.whole(0, 0o7777);
  const [, digits] = /^(?:0o?)?([0-7]{1,4})$/.exec(at.text()) ?? [];
  if (digits === undefined) throw at.invalid('an octal mode such as 0440');
  return Number.parseInt(digits, 8);
}

function hideContent(secret: ComposeValue, path: string): void {
  const { findings } = secret.parts.origin;
  const name = `the secret ${secret.key}`;
  const value = textIn(path);
  if (value !== null)
    findings.variables.addFromFile({ name, value, place: secret.place }, 'secret');
  else {
    const expected = `a readable text file of at most ${formatLimit(HIDDEN_FILE)}`;
    findings.note(secret, `${name} is not ${expected}, so it is not hidden in logs and reports`);
  }
}

/** The engine can also mount a directory, or a file that this user cannot read. */
function textIn(path: string): string | null {
  try {
    const text = readText(path, HIDDEN_FILE);
    return text.includes('\uFFFD') ? null : text.trim();
  } catch (error) {
    if (error instanceof InputError) return null;
    throw error;
  }
}
