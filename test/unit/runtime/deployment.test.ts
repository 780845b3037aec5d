// A deployment describes the nodes that a run really has, and drops no setting silently.

import { expect, it } from 'vitest';
import { deploymentFor } from '../../../src/registry/node-kind.ts';
import { checkSettings, ignoredSettings } from '../../../src/runtime/deployment/check-settings.ts';
import { Deployment } from '../../../src/runtime/deployment/deployment.ts';
import { mountsOf } from '../../../src/runtime/deployment/volumes.ts';
import { projectWith } from '../../support/project-files.ts';

const main = { name: 'main', sources: [{ kind: 'node', file: '/app.js' }], args: [], env: {} };

function deploy(runtime, settings, services = {}) {
  const node = (place) => ({ processes: [{ ...main, ...settings(place) }], ports: {} });
  return new Deployment(
    { kind: 'server', node, nodes: ['a', 'b'], options: {}, ...services },
    runtime,
  );
}

it('describes each member once, with the names and options of the run', () => {
  const calls = [];
  const node = ({ id, nodes, options, runtime }) => {
    calls.push(`${id} of ${nodes} in ${runtime} with ${options.mode}`);
    return { processes: [main] };
  };
  const system = {
    implementation: { kind: 'server', node, helpers: ['proxy'] },
    nodes: { default: 3, names: (count) => ['x', 'y', 'z'].slice(0, count) },
  };
  const deployment = deploymentFor(system, { nodes: 2, options: { mode: 'fast' }, runtime: 'sim' });
  checkSettings(deployment);
  ignoredSettings(deployment);
  expect(calls).toEqual(['x', 'y', 'proxy'].map((id) => `${id} of x,y in sim with fast`));
});

it('identifies a named volume across nodes and paths, and keeps data directories apart', () => {
  const idsOf = (id, target) =>
    mountsOf(id, { container: { mounts: [{ volume: 'uploads', target }] } }, ['/data']).map(
      ({ volume }) => volume.id,
    );
  const [a, b] = [idsOf('a', '/in'), idsOf('b', '/out')];
  expect(a.map((id, index) => id === b[index])).toEqual([false, true]);
});

it('notes an ignored setting of any node in any version', () => {
  const settings = ({ id, version }) => (id === 'b' && version === 'v2' ? { memoryBytes: 1 } : {});
  const notesIn = (runtime) =>
    ignoredSettings(deploy(runtime, settings, { versions: ['v1', 'v2'] }));
  expect(notesIn('docker')).toEqual([]);
  expect(notesIn('process')).toEqual([expect.stringContaining('ignores memory (b): ')]);
});

it('refuses all unsupported settings at once, but not stubs', () => {
  const settings = ({ id }) => ({ container: { mounts: id === 'a' ? [{ target: '/x' }] : [] } });
  const services = { helpers: ['pay', 'proxy'], stubs: [{ id: 'pay' }] };
  expect(() => checkSettings(deploy('process', settings, services))).toThrow(
    /volumes \(a\): .*; services that are not nodes \(proxy\): /,
  );
});

it.each([
  ['a tmpfs', () => ({ tmpfs: { '/data': '' } }), []],
  ['keepalive sysctls', () => ({ sysctls: { 'net.ipv4.tcp_keepalive_time': '5' } }), []],
  ['other sysctls', () => ({ sysctls: { 'net.core.somaxconn': '5' } }), ['sysctls']],
  ['a mounted configuration', () => mounting('redis.conf'), []],
  ['a mounted snapshot', () => mounting('dump.rdb'), ['starts empty']],
])('accepts a simulated Redis with %s, and notes only ignored settings', (_, container, notes) => {
  const redis = { sources: [{ kind: 'image', name: 'redis:7' }], container: container() };
  const deployment = deploy('sim', () => redis);
  checkSettings(deployment);
  expect(ignoredSettings(deployment)).toEqual(notes.map((text) => expect.stringContaining(text)));
});

function mounting(file) {
  return { mounts: [{ target: '/data', copyOf: projectWith({ [file]: '' }) }] };
}
