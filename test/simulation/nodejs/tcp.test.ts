import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { type SimulatedServers, simulateServers } from '../../support/simulated-servers.ts';
import { scaled, slowTest } from '../../support/tiers.ts';

const program = (name: string) => fileURLToPath(new URL(`tcp/${name}.mjs`, import.meta.url));

/** Runs a hub and two writers through a partition, a pause and two kills. */
async function replicate(file: string) {
  const hash = createHash('sha256');
  const states: string[][][] = [];
  const drive = async ({ cluster, sleep, lines }: SimulatedServers) => {
    const { links, processes } = cluster;
    const observe = () =>
      states.push(cluster.nodes.map((node) => JSON.parse(lines(node).at(-1) ?? '')));
    const cut = (from: string, to: string) => ({ from, to, cut: true, lossPercent: 0 });
    await sleep(2_000);
    await links.setLinks([cut('n1', 'n2'), cut('n2', 'n1')]);
    await sleep(3_000);
    observe();
    await links.setLinks([]);
    await processes.pause('n3');
    await sleep(3_000);
    await processes.resume('n3');
    for (const node of ['n1', 'n2']) {
      await processes.kill(node);
      await sleep(1_000);
      await processes.restart(node);
    }
    await sleep(15_000);
    observe();
    for (const node of cluster.nodes) hash.update(cluster.log(node));
  };
  const { exits, failures } = await simulateServers({ n1: file, n2: file, n3: file }, drive, {
    onMessage: (event) => void hash.update(JSON.stringify(event)),
  });
  expect([...exits, ...failures]).toEqual([]);
  const [partitioned = [], final = []] = states;
  return { partitioned, final, hash: hash.digest('hex') };
}

describe('TCP in a simulated Node.js program', () => {
  it('behaves as on real Node.js', async () => {
    const { stdout } = await promisify(execFile)(process.execPath, [program('sockets')]);
    const { lines } = await simulateServers({ n1: program('sockets') });
    // The simulator models Linux. Other kernels may give a writer another error after a reset.
    const isComparable = (line: string) =>
      process.platform === 'linux' || !/^(resetOfBlockedWriter|writeAfterPeerClosed)/.test(line);
    expect(lines('n1').filter(isComparable)).toEqual(
      stdout.trimEnd().split('\n').filter(isComparable),
    );
    expect(lines('n1').at(-1)).toBe('exit 0');
  });

  for (const name of ['socket-io', 'yjs']) {
    slowTest(
      `lets ${name} converge after faults, with one hash`,
      async () => {
        const { partitioned, final, hash } = await replicate(program(name));
        expect(partitioned[0]?.filter((element) => element.startsWith('n2')).length).toBeLessThan(
          8,
        );
        expect(
          partitioned[1]?.filter((element) => element.startsWith('n2')).length,
        ).toBeGreaterThan(8);
        expect(new Set(final[0]).size).toBe(80);
        expect(final).toEqual([final[0], final[0], final[0]]);
        for (let run = 1; run < scaled(10); run++)
          expect((await replicate(program(name))).hash).toBe(hash);
      },
      240_000,
    );
  }
});
