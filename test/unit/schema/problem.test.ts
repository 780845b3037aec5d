// Which of ajv's errors is reported, and in what words.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv } from 'ajv';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Json, JsonObject } from '../../../src/base/json.ts';
import { packageRoot } from '../../../src/base/package-root.ts';
import { createRandom } from '../../../src/base/random.ts';
import { problemIn, type SchemaProblem, withDottedPath } from '../../../src/schema/problem.ts';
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
    [7, ' expected a list, got 7'],
    [[{ ...fault, at: 1.5 }], '/0/at expected an integer, got 1.5'],
    [[{ ...fault, at: -1 }], '/0/at expected at least 0, got -1'],
    [[fault, { ...fault, params: 1 }], '/1 unknown field "params"'],
    [[{ id: 'f1', kind: 'kill', at: 0, until: 5 }], '/0 missing field "targets"'],
    [[{ ...fault, targets: { select: 'nodes' } }], '/0/targets missing field "nodes"'],
    [
      [{ ...fault, targets: { select: 'one', role: 'x' } }],
      '/0/targets field "role" is not allowed here',
    ],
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
    expect(problemIn(value, part, { documents })).toMatchObject({
      path: '/checkers/a/anomalies/0/kind',
      message: 'expected a string, got 0',
    });
    expect(problemIn({ checkers: { a: { verdict: 'fine' } } }, part, { documents })).toMatchObject({
      path: '/checkers/a/verdict',
      message: 'expected one of valid, invalid, unknown, got "fine"',
    });
  });
});

describe('among alternatives', () => {
  const text = { type: 'string', minLength: 1 };
  const closed = (name: string) => ({
    type: 'object',
    required: [name],
    additionalProperties: false,
    properties: { [name]: text, more: text },
  });
  const schema = {
    type: 'object',
    properties: {
      'a/b': { oneOf: [text, { type: 'array', items: { oneOf: [text, { type: 'integer' }] } }] },
      client: { oneOf: [text, closed('http'), closed('command')] },
      hook: { anyOf: [{ callable: true }, { type: 'null' }] },
      both: { oneOf: [{ type: 'string' }, { type: 'number' }, { type: 'integer' }, text] },
    },
  };

  it.each([
    [{ 'a/b': 1 }, 'a/b: expected a string or a list, got 1'],
    [{ 'a/b': ['x', 1.5] }, 'a/b.1: expected an integer, got 1.5'],
    [{ 'a/b': [''] }, 'a/b.0: expected at least 1 character, got ""'],
    [{ client: {} }, 'client: missing field "http" or "command"'],
    [{ client: { command: 'x', mor: 'y' } }, 'client: unknown field "mor"'],
    [{ client: { command: 7n } }, 'client.command: expected a string, got 7n'],
    [{ hook: Number.NaN }, 'hook: expected a function or null, got NaN'],
    [{ both: 1 }, 'both: expected a value that matches exactly one alternative, got 1'],
  ])('the intended one is reported: %o', (value, message) => {
    expect(withDottedPath(problemIn(value, schema) as SchemaProblem)).toBe(message);
  });

  it('the errors of the others are not counted', () => {
    expect(problemIn({ 'a/b': ['x', null], client: 7 }, schema)?.otherPlaces).toBe(1);
  });

  it('unknown fields are accepted on request', () => {
    expect(problemIn({ client: { http: 'x', new: 1 } }, schema, { strict: false })).toBeNull();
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
