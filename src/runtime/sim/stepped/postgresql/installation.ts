// Finds the PostgreSQL binaries of this machine, which stand in for the image.

import { execFile } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { CapabilityError } from '../../../../base/errors.ts';
import { findBinary, isExecutable } from '../../../host/find-binary.ts';

export interface Installation {
  readonly directory: string;
  /** For example `15.8`. */
  readonly version: string;
}

/** Newest first. Older servers send statistics over UDP. */
const MAJORS = [18, 17, 16, 15];

const packagedIn = (major: number): string[] => [
  `/usr/lib/postgresql/${major}/bin`,
  `/usr/pgsql-${major}/bin`,
];

/** Prefers the distribution's package of the image's major version, then PATH, then the newest. */
export function findPostgres(image: string): string | null {
  const wanted = Number(/postgres:(\d+)/.exec(image)?.[1]);
  return (
    packagedIn(wanted)
      .map((directory) => `${directory}/postgres`)
      .find(isExecutable) ?? findBinary('postgres', MAJORS.flatMap(packagedIn))
  );
}

export async function findInstallation(image: string): Promise<Installation> {
  const program = findPostgres(image);
  const expected = `simulating ${image} needs PostgreSQL ${MAJORS.at(-1)} to ${MAJORS[0]} on this machine`;
  const hint = 'install it (Debian: apt-get install postgresql), or use --runtime docker';
  if (program === null) throw new CapabilityError({ message: expected, hint });
  const { stdout } = await promisify(execFile)(program, ['--version']);
  const version = /\d\S*/.exec(stdout)?.[0] ?? 'unknown';
  if (!MAJORS.includes(Number.parseInt(version, 10))) {
    throw new CapabilityError({ message: `${expected}, but ${program} is ${version}`, hint });
  }
  return { directory: dirname(realpathSync(program)), version };
}
