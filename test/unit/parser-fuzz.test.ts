// Gives each parser random sequences of its own tokens, some of them repeated many times. It must
// return a value or throw its own error. The JSON scanner is fuzzed in history/import, against
// JSON.parse, and the wire decoders in runtime/protocols.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { InputError } from '../../src/base/errors.ts';
import { parseEnvFile } from '../../src/config/compose/files/env-file.ts';
import { exposedBy } from '../../src/config/compose/service/exposed-ports.ts';
import { EdnError, parseEdn } from '../../src/history/import/edn.ts';
import { FressianError, FressianReader } from '../../src/history/import/fressian.ts';
import { needsBuildKit } from '../../src/runtime/docker/images/buildkit.ts';
import { readDockerfile } from '../../src/runtime/sim/nodejs/recognize/dockerfile.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { scaled } from '../support/tiers.ts';

const VARIABLES = ['$', '${', '}', '$A', '$constructor', '$__proto__', ':-', ':+', ':?'];
const TEXT = [...' \t\n\r"\'\\#=A1é', ...VARIABLES];

async function fuzz(tokens, refusal, parse, examples = []) {
  const times = fc.nat(200).map((n) => (n === 200 ? 10_000 : n > 195 ? 40 : 1));
  const texts = fc
    .noBias(fc.array(fc.tuple(fc.constantFrom(...tokens), times), { maxLength: 16, size: 'max' }))
    .map((parts) => parts.map(([token, count]) => token.repeat(count)).join(''));
  let accepted = 0;
  const property = fc.property(texts, (text) => {
    let json = '';
    try {
      json = JSON.stringify(parse(text));
    } catch (error) {
      if (error instanceof refusal && !/call stack/.test(error.message)) return true;
      throw error;
    }
    accepted++;
    // These texts show that a name was looked up in an object's prototype.
    return !/native code|\[object /.test(json);
  });
  await fc.assert(property, { numRuns: scaled(8_000), examples: examples.map((text) => [text]) });
  expect(accepted).toBeGreaterThan(10);
}

it('EDN', async () => {
  const tokens = '#{ #_ #tag ##NaN ##Inf :a nil 0x 36r \\u00 __proto__ {} 1} "a"'.split(' ');
  await fuzz([...'[](){}^;,-./eNM019 \n"\\', ...tokens], EdnError, parseEdn, [
    '#_'.repeat(10_000),
    '^'.repeat(10_000),
    `${'{'.repeat(40)}1${' 1}'.repeat(40)}`,
  ]);
});

it('Fressian', async () => {
  const codes = Array.from({ length: 64 }, (_, at) => String.fromCharCode(0xc0 + at));
  const tokens = [...codes, ...'\0\x01\x02a\x7f\x80\x81\xa0\xb0', '\xc0\xe6', '\xe3\x08toString'];
  const parse = (text) => new FressianReader(Buffer.from(text, 'latin1'), () => undefined).value();
  await fuzz(tokens, FressianError, parse, [
    '\xc0\xf7',
    '\xc1\x01',
    '\xc6\xf5',
    '\xca\xc0\xe4\x01',
    '\xc0\xe6'.repeat(40) + '\x01'.repeat(41),
  ]);
});

it('env files', async () => {
  const parse = (text) => parseEnvFile(`A=${text}`, () => undefined);
  await fuzz([...TEXT, '\nB=', '\nexport ', '\n__proto__=', '${B:-'], InputError, parse);
});

it('Dockerfiles', async () => {
  const context = temporaryFolder('fuzz');
  const dockerfile = join(context, 'Dockerfile');
  const names = 'FROM ARG ENV RUN COPY ADD CMD ENTRYPOINT WORKDIR USER VOLUME EXPOSE constructor';
  const words = [
    '[',
    ']',
    '"a"',
    ',',
    '/',
    '.',
    ' <<A',
    ' AS ',
    '--from=',
    '--mount=',
    'cd ',
    'A=',
  ];
  const tokens = [...TEXT, ...words, ...names.split(' ').map((name) => `\n${name} `)];
  const parse = (text) => {
    writeFileSync(dockerfile, `FROM node AS a\nENV A=${text}`);
    const image = readDockerfile({ kind: 'build', context, dockerfile });
    return [image, exposedBy(dockerfile), needsBuildKit(text)];
  };
  await fuzz(tokens, InputError, parse, ['$constructor']);
});
