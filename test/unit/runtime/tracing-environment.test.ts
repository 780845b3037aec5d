import { expect, it } from 'vitest';
import { serverSpec } from '../../../src/runtime/docker/nodes/server-specs.ts';
import { tracingEnvironment } from '../../../src/runtime/sandbox/tracing/environment.ts';

it("raises the number of Go's processors only for tracing, and never lowers it", () => {
  expect(tracingEnvironment(['trace-functions'], 2)).toEqual({ GOMAXPROCS: '8' });
  expect(tracingEnvironment(['trace-functions'], 32)).toEqual({ GOMAXPROCS: '32' });
  expect(tracingEnvironment(['disturb-clients'], 2)).toEqual({});
});

it.each([
  ['the default', {}, [], ['GOMAXPROCS=8']],
  ['the config', { GOMAXPROCS: '1' }, [], ['GOMAXPROCS=1']],
  ['the image', {}, ['GOMAXPROCS=1'], []],
])('gives a container the value of %s', (_, env, imageEnv, expected) => {
  const process = { name: 'app', args: [], env, stop: {} };
  const container = { process, image: { env: imageEnv }, folders: [] };
  const { Env } = serverSpec({ network: {} }, container, { GOMAXPROCS: '8' });
  expect(Env.filter((one) => one.startsWith('GOMAXPROCS='))).toEqual(expected);
});
