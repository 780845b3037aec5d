// `start()` of the built package, with Redis in containers.

import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { compose as composeFile, start } from '../../dist/ordeal.mjs';
import { startOrdeal } from '../cli/support/ordeal.ts';
import { projectWith } from '../support/project-files.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { nightlyTest } from '../support/tiers.ts';
import { describeWithEngine, engine } from './support/engine.ts';
import { resourcesOf } from './support/resources.ts';

const compose = 'examples/vitest/compose.yaml';
const reset = {
  kind: 'connection',
  params: { links: 'clients', effect: { type: 'reset' }, percent: 100 },
};

describeWithEngine('a stack', () => {
  beforeAll(async () => {
    const env = { DOCKER_HOST: engine().address };
    const { stdout, stderr } = await startOrdeal(['images', 'build', 'redis', '--json'], {
      ...env,
      DEBUG: '*',
    });
    // The log of dockerode would show the secrets of containers.
    expect(stderr).not.toContain(' modem ');
    vi.stubEnv('DOCKER_HOST', env.DOCKER_HOST);
    vi.stubEnv('REDIS_IMAGE', JSON.parse(stdout).images[0].name);
  });
  afterAll(() => vi.unstubAllEnvs());

  it('passes the vitest example', async () => {
    const report = join(temporaryFolder('vitest'), 'report.json');
    const words = ['run', '--root', 'examples/vitest', '--no-cache', '--reporter=json'];
    await execa('vitest', [...words, `--outputFile=${report}`], { preferLocal: true });
    const results = JSON.parse(readFileSync(report, 'utf8'));
    expect(results).toMatchObject({ success: true, numPassedTests: 2 });
  });

  it('runs commands, reports faults without effect, and stops once', async () => {
    await using stack = await start({ compose, seed: 1 });
    const result = await stack.exec('redis', 'echo a; echo b >&2; exit 3');
    expect(result).toEqual({ exitCode: 3, stdout: 'a\n', stderr: 'b\n', output: 'a\nb\n' });
    await expect.poll(() => stack.logs('redis')).toContain('Ready to accept');
    expect(() => stack.address('reds')).toThrow('did you mean redis?');
    const power = { kind: 'power', targets: 'redis', params: { unsynced: 'lost' } };
    await expect(stack.inject(power)).rejects.toThrow("prepare: ['storage']");

    const stall = {
      kind: 'packet',
      targets: { select: 'named', name: 'test' },
      params: { direction: 'in', effect: { type: 'stall' } },
    };
    await expect((await stack.inject(stall)).heal()).rejects.toThrow('the test did not use redis');
    const optional = await stack.inject({ ...stall, mayMiss: true });
    await stack.inject(reset);
    expect(await optional.heal()).toMatchObject({ effective: false });
    expect(await optional.heal()).toBe(await optional.heal());

    await expect(stack.stop()).rejects.toThrow('f3 (connection) had no effect');
    await stack.stop();
    await expect(stack.inject(reset)).rejects.toThrow('the stack has been stopped');
    expect(await resourcesOf(process.pid)).toBe(0);
  });

  it('heals a kill and a pause without any request, under fake timers', async ({
    onTestFinished,
  }) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    await using stack = await start({ compose });
    for (const kind of ['kill', 'pause']) {
      const fault = await stack.inject({ kind, targets: 'redis' });
      expect(await fault.heal()).toMatchObject({ effective: true });
    }
  });

  nightlyTest('requires traffic between services during a network fault', async () => {
    const redis = { extends: { file: 'base.yaml', service: 'redis' } };
    const folder = projectWith({
      'base.yaml': readFileSync(compose, 'utf8'),
      'compose.yaml': JSON.stringify({ services: { a: redis, b: redis } }),
    });
    await using stack = await start({ compose: `${folder}/compose.yaml`, seed: 1 });
    const partition = { kind: 'partition', params: { shape: 'halves' } };
    const first = await stack.inject(partition);
    await stack.exec('a', 'timeout 3 redis-cli -h b ping');
    expect(await first.heal()).toMatchObject({ effective: true });
    expect((await stack.exec('a', 'redis-cli -h b ping')).stdout).toBe('PONG\n');
    const effect = { type: 'delay', delayMs: 100, jitterMs: 0 };
    const idle = await stack.inject({
      kind: 'packet',
      targets: 'b',
      params: { direction: 'both', effect },
    });
    await expect(idle.heal()).rejects.toThrow('no service sent anything');
  });

  nightlyTest('is removed after its process is killed', async () => {
    const program = `import { start } from 'ordeal';
      const stack = await start({ compose: '${compose}', seed: 1 });
      await stack.inject({ kind: 'pause', targets: 'redis' });
      console.log('paused');`;
    const child = execa(process.execPath, ['--input-type=module', '-e', program], {
      reject: false,
    });
    await Promise.race([once(child.stdout, 'data'), child]);
    const before = await resourcesOf(child.pid).finally(() => child.kill('SIGKILL'));
    expect(before).toBeGreaterThan(0);
    await expect.poll(() => resourcesOf(child.pid)).toBe(0);
  });

  nightlyTest('rejects a custom fault whose hook fails', async () => {
    const nemeses = [{ name: 'broken', inject: (node) => node.exec(['sh', '-c', 'exit 1']) }];
    await using stack = await start({
      system: { name: 'cache', node: composeFile(compose), nemeses },
      seed: 1,
    });
    const fault = { kind: 'own', targets: 'redis', params: { name: 'broken', value: null } };
    await expect(stack.inject(fault)).rejects.toThrow('could not be injected: redis failed');
  });

  nightlyTest('is removed by its signal', async () => {
    const abort = new AbortController();
    await using stack = await start({ compose, seed: 1 }, { signal: abort.signal });
    abort.abort();
    await expect.poll(() => resourcesOf(process.pid)).toBe(0);
    expect(() => stack.url('redis')).toThrow('the stack has been stopped');
  });
});
