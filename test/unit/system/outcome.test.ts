import { createServer } from 'node:net';
import { describe, expect, it } from 'vitest';
import { attempt, fail, info, isOutcome, ok } from '../../../src/system/outcome.ts';

describe('outcomes', () => {
  it('are told from values that look like them', () => {
    for (const outcome of [ok(), ok(5), fail('held'), info('timeout', 'no answer')]) {
      expect(isOutcome(outcome)).toBe(true);
      expect(isOutcome(JSON.parse(JSON.stringify(outcome)))).toBe(false);
    }
    for (const value of [undefined, null, 5, 'ok']) expect(isOutcome(value)).toBe(false);
  });

  it('carry a code, and a text that is the code unless there is one', () => {
    expect(fail('held')).toMatchObject({ type: 'fail', error: { code: 'held', text: 'held' } });
    const error = { code: 'timeout', text: 'no answer' };
    expect(info('timeout', 'no answer')).toMatchObject({ type: 'info', error });
  });
});

describe('attempt', () => {
  const broken = Object.assign(new Error('read ECONNRESET\nmore'), { code: 'ECONNRESET' });
  const throwing = (error: unknown) => () => {
    throw error;
  };

  it('passes on what the action gives', async () => {
    expect(await attempt(() => 5)).toBe(5);
    expect(await attempt(async () => fail('held'))).toEqual(fail('held'));
  });

  it('makes a failure of errors that are known to be definite, and throws the others', async () => {
    const definite = (error: unknown): boolean => error === broken;
    const refused = fail('ECONNRESET', 'read ECONNRESET');
    expect(await attempt(throwing(broken), { definite })).toEqual(refused);
    expect(await attempt(throwing('no'), { definite: () => true })).toEqual(fail('refused', 'no'));
    await expect(attempt(throwing(broken))).rejects.toBe(broken);
    await expect(attempt(throwing(new Error('other')), { definite })).rejects.toThrow('other');
  });

  it('knows that nothing was sent where nobody listens', async () => {
    const server = createServer().listen(0, '127.0.0.1');
    await new Promise((resolve) => server.once('listening', resolve));
    const { port } = server.address() as { readonly port: number };
    await new Promise((resolve) => server.close(resolve));
    const result = await attempt(() => fetch(`http://localhost:${port}/`));
    expect(result).toMatchObject({ type: 'fail' });
  });

  it('believes several tries to connect only if none succeeded', async () => {
    const refused = Object.assign(new Error('refused'), { code: 'ECONNREFUSED' });
    expect(await attempt(throwing(new AggregateError([refused, refused])))).toMatchObject({
      type: 'fail',
    });
    const mixed = new AggregateError([refused, broken]);
    await expect(attempt(throwing(mixed))).rejects.toBe(mixed);
  });
});
