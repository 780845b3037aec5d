// Writes small programs for the tests of simulated processes.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

export function program(source: string, extension = 'cjs'): string {
  const file = join(temporaryFolder('program'), `main.${extension}`);
  writeFileSync(file, source);
  return file;
}
