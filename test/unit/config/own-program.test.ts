// A node program of a user's own is taken apart here and put together elsewhere, as a node's host
// does it.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { placeInProgram } from '../../../src/base/stack.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { openProgram } from '../../../src/node/own-program.ts';
import type { CreateProgram } from '../../../src/node/types.ts';
import { ManualEnv } from '../../support/manual-env.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

let folder: string;
beforeEach(() => {
  folder = temporaryFolder('own-program');
});

const CONFIG = `import { defineConfig, defineSystem } from 'ordeal';
import { program } from './node.ts';
const client = () => ({ register: {} });
const own = defineSystem({ name: 'own', node: program, workloads: ['register'], client });
export default defineConfig({ systems: [own] });
`;

/** Writes the files, and opens the program of the one system that they define. */
async function programOf(files: Readonly<Record<string, string>>): Promise<CreateProgram> {
  for (const [path, text] of Object.entries({ 'ordeal.config.ts': CONFIG, ...files })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const { systems } = await loadConfig(join(folder, 'ordeal.config.ts'));
  const implementation = systems.get('own')?.implementation;
  if (implementation?.kind !== 'program') throw new Error('the system is a program');
  return openProgram(JSON.parse((await implementation.packed?.()) ?? ''));
}

/** What the program logs when it starts. */
async function started(create: CreateProgram): Promise<unknown> {
  const env = new ManualEnv();
  await create(env).start();
  return env.logged;
}

describe('a hosted node of the user', () => {
  it('comes with the files that it imports, whatever they import, and with the codes of errors', async () => {
    const create = await programOf({
      'node.ts': `import { defineProgram, MaelstromError, type NodeEnv } from 'ordeal';
import { plus } from './parts/sum.js';
import limits from './limits.json' with { type: 'json' };
import type { Strange } from 'not-there';
export const other = defineProgram(import.meta.url, () => ({ start() {}, receive() {} }));
export const base = 1;
export const program = defineProgram(import.meta.url, (env: NodeEnv) => ({
  start: () => env.log('sum', { sum: plus(limits.most), code: MaelstromError.abort }),
  receive(_: Strange) {},
}));`,
      // The two import each other.
      'parts/sum.ts': `import { base } from '../node.ts';
export const plus = (more: number): number => base + more;`,
      'limits.json': '{ "most": 41 }',
    });
    expect(await started(create)).toEqual([{ event: 'sum', fields: { sum: 42, code: 14 } }]);
  });

  it('may be written into the config file itself', async () => {
    const inline = `defineProgram(import.meta.url, (env) => ({
  start: () => env.log('here'),
  receive() {},
}))`;
    const config = CONFIG.replace("import { program } from './node.ts';\n", '')
      .replace('{ defineConfig', '{ defineConfig, defineProgram')
      .replace('node: program', `node: ${inline}`);
    const create = await programOf({ 'ordeal.config.ts': config });
    expect(await started(create)).toEqual([{ event: 'here', fields: {} }]);
  });

  it('fails where it was written', async () => {
    const create = await programOf({
      'node.ts': `import { defineProgram } from 'ordeal';
interface Unused {
  readonly lines: number;
}
export const program = defineProgram(import.meta.url, () => {
  throw new Error('a slip');
});`,
    });
    let thrown: unknown;
    try {
      create(new ManualEnv());
    } catch (error) {
      thrown = error;
    }
    expect(placeInProgram(thrown)).toBe(`${folder}/node.ts:6:9`);
  });

  it.each(['node:fs', 'fs', 'lodash', '@scope/package'])('loads no %s', async (name) => {
    const files = {
      'node.ts': `import { defineProgram } from 'ordeal';
import { value } from './value.ts';
export const program = defineProgram(import.meta.url, () => value);`,
      'value.ts': `// Only where it is asked for, so that the config can be loaded.
export const value = () => import('${name}');`,
    };
    await expect(programOf(files)).rejects.toThrow(
      `value.ts:2: a hosted node can import only its own files, but this one imports '${name}'`,
    );
  });

  it('must be exported, to be found elsewhere', async () => {
    const files = {
      'ordeal.config.ts': CONFIG.replace('node: program', 'node: program()'),
      'node.ts': `import { defineProgram } from 'ordeal';
const hidden = defineProgram(import.meta.url, () => ({ start() {}, receive() {} }));
export const program = () => hidden;`,
    };
    const message = 'node.ts:2: this hosted node is not exported';
    await expect(programOf(files)).rejects.toThrow(message);
  });
});
