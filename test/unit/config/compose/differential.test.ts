// Compares the reader with results that were recorded from `docker-compose config`.

import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { InputError } from '../../../../src/base/errors.ts';
import { readProject } from '../../../../src/config/compose/read-project.ts';
import { COMPOSE_NAMES } from '../../../../src/config/find-config.ts';
import { LocatedFile } from '../../../../src/yaml/located-file.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { cases, recordedPath, shell, writeFiles } from './differential/cases.ts';
import { summaryOfProject } from './differential/summaries.ts';

const recorded = JSON.parse(readFileSync(recordedPath, 'utf8'));

it.each(cases)('$name', ({ name, named, files }) => {
  const folder = realpathSync(temporaryFolder('differential'));
  writeFiles(folder, files);
  const [main, ...overrides] = (named ?? COMPOSE_NAMES.filter((each) => each in files)).map(
    (each) => join(folder, each),
  );
  const source = { file: new LocatedFile(main), folder, environment: shell };
  const read = () => readProject(named === undefined ? source : { ...source, overrides });
  if (recorded[name] === 'refused') expect(read).toThrow(InputError);
  else expect(summaryOfProject(read(), folder)).toEqual(recorded[name]);
});
