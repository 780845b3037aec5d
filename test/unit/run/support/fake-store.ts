// Whole runs of a store of sets, in virtual time, whose nodes exist only in its client.

import { registryOf } from '../../../../src/config/load-config.ts';
import { defineSystem, image } from '../../../../src/library/ordeal.ts';
import { FakeServers } from './fake-servers.ts';

export const fault = (kind, nodes, params?) => ({
  ...{ id: 'f1', kind, at: 3_000, until: 4_000, targets: { select: 'nodes', nodes } },
  ...(params && { params }),
});

export class FakeStore extends FakeServers {
  /** Returns or throws the error of a request. The node serves it if the result is falsy. */
  errorOf: (node: string, key: string, f: 'add' | 'read') => unknown = () => null;

  get seconds(): number {
    return this.clock.now() / 1e9;
  }

  test(fields = {}, spec = {}) {
    const added = [];
    const system = defineSystem({
      name: 'store',
      node: () => ({ run: image('store'), ports: { client: 80 } }),
      status: ({ home }) => (this.isSilent(home) ? null : { role: 'node' }),
      workloads: ['set'],
      client: ({ url, home }) => {
        url('client');
        const add = (key, value) =>
          this.errorOf(home, key, 'add') || void added.push({ key, value });
        const read = (key) =>
          this.errorOf(home, key, 'read') ||
          added.flatMap((each) => (each.key === key ? each.value : []));
        return { set: { add, read } };
      },
      ...fields,
    });
    const registry = registryOf({ systems: [system] }, { path: '/ordeal.config.ts', text: '' });
    return Object.assign(this, { registry }).run({
      nemesis: [],
      plan: [],
      rate: 20,
      operationsPerKeyMax: 1e6,
      ...spec,
    });
  }
}
