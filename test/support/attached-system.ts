// A YAML system that is attached to local ports, with what a run gives its client and hooks.

import { join } from 'node:path';
import { stringify } from 'yaml';
import { createRealClock } from '../../src/base/clock.ts';
import { loadConfig } from '../../src/config/load-config.ts';
import { projectWith } from './project-files.ts';

const HOST = '127.0.0.1';

export async function attachedSystem(ports: readonly number[], fields: object) {
  const nodes = ports.map((_, index) => `n${index + 1}`);
  const addresses = Object.fromEntries(
    nodes.map((node, index) => [node, `${HOST}:${ports[index]}`]),
  );
  const systems = { store: { attach: { nodes: addresses, ports: [8443, 9100] }, ...fields } };
  const folder = projectWith({
    'ordeal.yaml': stringify({ systems }, { aliasDuplicateObjects: false }),
  });
  const system = (await loadConfig(join(folder, 'ordeal.yaml'))).systems.get('store');
  const [errors, warnings, end] = [[], new Set(), new AbortController()];
  const real = createRealClock();
  let nowMs = 0;
  const access = {
    ...{ node: 'n1', nodes, options: {} },
    clock: { now: () => nowMs * 1e6, setTimer: (ms, work) => real.setTimer(ms, work) },
    host: () => HOST,
    endpoint: async (_port, node = 'n1') => ({ host: HOST, port: ports[nodes.indexOf(node)] }),
    warn: ({ code }) => warnings.add(code),
    giveUp({ message }) {
      errors.push(message);
      end.abort();
    },
  };
  const context = {
    ...access,
    ...{ home: 'n1', process: 0, workload: 'set', timeoutMs: 20_000, run: { signal: end.signal } },
    endpoint: (node, port) => access.endpoint(port, node),
    access: () => access,
    asks: () => undefined,
  };
  return {
    ...{ system, access, errors, warnings },
    advance(ms: number): void {
      nowMs += ms;
    },
    setUp: () => system.setup(access, end.signal),
    add: async () => (await system.openClient(context)).invoke({ f: 'add', key: 'k', value: 1 }),
  };
}
