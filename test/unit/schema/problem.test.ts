// What a schema objects to, in words; and that nothing is let through, or refused, that ajv would
// judge otherwise.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Json, JsonObject } from '../../../src/base/json.ts';
import { packageRoot } from '../../../src/base/package-root.ts';
import { createRandom } from '../../../src/base/random.ts';
import { problemIn } from '../../../src/schema/problem.ts';
import { simulate } from '../../support/bundled.ts';
import { damageJson } from '../../support/damage.ts';
import { raftKvSpec } from '../../support/run-spec.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const folder = join(packageRoot(), 'schemas');
const schemas = new Map(
  readdirSync(folder).map((file): [string, JsonObject] => [
    file.replace('.schema.json', ''),
    JSON.parse(readFileSync(join(folder, file), 'utf8')),
  ]),
);
const documents = Object.fromEntries(
  [...schemas].map(([name, schema]) => [`urn:ordeal:${name}`, schema]),
);

describe('a problem', () => {
  const fault = { id: 'f1', kind: 'kill', at: 0, until: 5, targets: { select: 'one' } };
  const plan = schemas.get('plan') as JsonObject;
  const said = (value: unknown): string => {
    const { path, message } = problemIn(value, plan, { documents }) ?? {
      path: '',
      message: 'none',
    };
    return `${path} ${message}`;
  };

  it.each([
    [[fault], ' none'],
    [7, ' must be a list; it is 7'],
    [[{ ...fault, at: 1.5 }], '/0/at must be a whole number; it is 1.5'],
    [[{ ...fault, at: -1 }], '/0/at must be 0 or more; it is -1'],
    [[fault, { ...fault, params: 1 }], '/1 has a field that is not known here: params'],
    [[{ id: 'f1', kind: 'kill', at: 0, until: 5 }], '/0 lacks targets'],
    [[{ ...fault, targets: { select: 'nodes' } }], '/0/targets lacks nodes'],
    [[{ ...fault, targets: { select: 'one', role: 'x' } }], '/0/targets must not have role here'],
  ])('of %j is told by its place', (value, words) => {
    expect(said(value)).toBe(words);
  });

  it('of a name that is nearly right comes with the right one', () => {
    expect(problemIn([{ ...fault, kind: 'kil' }], plan, { documents })).toMatchObject({
      path: '/0/kind',
      hint: 'did you mean kill?',
    });
  });

  it('of one of several alternatives is that of the one that was meant', () => {
    const results = schemas.get('results') as JsonObject;
    const checkers = { a: { verdict: 'invalid', anomalies: [{ kind: 0, summary: 'x', ops: [] }] } };
    const value = { checkers };
    const part = { ...results, required: [] };
    expect(problemIn(value, part, { documents })).toEqual({
      path: '/checkers/a/anomalies/0/kind',
      message: 'must be a text; it is 0',
    });
    expect(problemIn({ checkers: { a: { verdict: 'fine' } } }, part, { documents })).toMatchObject({
      path: '/checkers/a/verdict',
      message: 'must be one of valid, invalid, unknown; it is "fine"',
    });
  });
});

describe('the files of a run', () => {
  const directory = temporaryFolder('schema');
  const samples: (readonly [string, Json])[] = [];

  beforeAll(async () => {
    const spec = raftKvSpec({ timeLimitMs: 2_000, profile: 'swarm' });
    await simulate(spec, { directory, keepMessages: true });
    for (const file of readdirSync(directory)) {
      const [name = ''] = file.split('.');
      if (!schemas.has(name)) continue;
      const text = readFileSync(join(directory, file), 'utf8');
      const parts = file.endsWith('.jsonl') ? text.split('\n').slice(0, 20) : [text];
      for (const part of parts) if (part !== '') samples.push([name, JSON.parse(part)]);
    }
  });

  it('are as their schemas say; damaged ones are refused where ajv refuses them', () => {
    const ajv = new Ajv({ strict: false });
    for (const schema of schemas.values()) ajv.addSchema(schema);
    const random = createRandom(1);
    const problem = (name: string, value: Json) =>
      problemIn(value, schemas.get(name) as JsonObject, { documents });
    let refused = 0;
    for (const [name, sample] of samples) expect(problem(name, sample)).toBeNull();
    for (let round = 0; round < 3_000; round++) {
      const [name, sample] = random.pick(samples);
      const [value, what] = damageJson(sample, random);
      const ours = problem(name, value);
      const isRight = ajv.validate(`urn:ordeal:${name}`, value);
      expect([name, what, ours === null]).toEqual([name, what, isRight]);
      if (ours !== null) refused++;
    }
    expect(samples.length).toBeGreaterThan(20);
    expect(refused).toBeGreaterThan(1_000);
  });
});
