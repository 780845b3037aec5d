// The simulator gives each stack the verdict that real.test.ts gets from Docker.

import { expect, it } from 'vitest';
import { expectVerdict, runStack } from './run-stack.ts';
import { stacks } from './stacks.ts';
import { expectFirstStartAfterWipes } from './wipe.ts';

it.each(stacks)('$name: $verdict', (stack) => expectVerdict(stack, 'sim'));

it('starts a wiped server as it did at first', () => expectFirstStartAfterWipes('sim'));

it('notes the settings that it ignores, and refuses those that would change the verdict', async () => {
  const services = {
    app: { mem_limit: '64m', user: 'node' },
    cache: { image: 'redis:7', volumes: ['data:/data'] },
  };
  const { exitCode, stdout, stderr } = await runStack({ app: '', services }, 'sim');
  expect(stderr).toContain('the sim runtime ignores memory (app)');
  expect(stderr).toContain('the sim runtime assumes that user node may write to /app');
  expect(stdout + stderr).toContain('the volume data cannot be simulated');
  expect(exitCode).toBe(254);
});
