import { expect, it, onTestFinished } from 'vitest';
import { abilityOf } from '../../../src/faults/vocabulary/ability-of.ts';
import { connectTo, endpointOf } from '../../../src/run/live/reach-node.ts';
import { wrapCluster } from '../../../src/runtime/abilities/wrap-cluster.ts';
import { startSimulation } from '../../simulation/support/clusters.ts';

async function startIdleCluster() {
  const idle = () => ({ start: () => undefined, receive: () => undefined });
  const cluster = await startSimulation(idle, { nodes: 2 });
  onTestFinished(async () => void (await cluster.stop()));
  return cluster;
}

it('a wrapper replaces one method, and keeps the core and every other ability', async () => {
  const cluster = await startIdleCluster();
  const link = { from: 'n1', to: 'n2' };
  const alwaysCut = () => cluster.links.setLinks([{ ...link, cut: true, lossPercent: 0 }]);
  const wrapped = wrapCluster(cluster, { links: { ...cluster.links, setLinks: alwaysCut } });

  await wrapped.links.setLinks([]);
  expect(await wrapped.links.dropped(link, true)).toBe(1);
  await wrapped.processes.kill('n2');
  expect(await wrapped.nodeState('n2')).toEqual({ status: 'down', life: null });
  expect(wrapped.disks).toBe(cluster.disks);
  expect(wrapped.facts).toEqual(cluster.facts);
});

it('a fault that needs a missing ability fails instead of doing nothing', async () => {
  const cluster = wrapCluster(await startIdleCluster(), { disks: undefined });
  expect(abilityOf(cluster, 'links')).toBe(cluster.links);
  expect(() => abilityOf(cluster, 'disks')).toThrow("the cluster has the ability 'disks'");
});

it('reaching a node in a way that its cluster lacks rejects with the reason', async () => {
  const programs = await startIdleCluster();
  const servers = wrapCluster(programs, { messages: undefined });
  await expect(endpointOf(programs, 'c1', 'n1', 'http')).rejects.toThrow("has no port 'http'");
  await expect(connectTo(servers, 'c1', 'n1')).rejects.toThrow('n1 is a server');
});
