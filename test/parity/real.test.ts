// Containers and local processes give each stack its verdict, or refuse it by name. A real run is
// slow, so the full tier takes the first stacks, and the nightly tier all.

import { describe, expect, it } from 'vitest';
import { abilitiesOf } from '../../src/runtime/deployment/abilities.ts';
import { describeBaseImage, ensureBaseImage } from '../../src/runtime/docker/images/base-image.ts';
import { createDockerRuntime } from '../../src/runtime/docker/runtime.ts';
import { createProcessRuntime } from '../../src/runtime/process/runtime.ts';
import { describeWithEngine, engine } from '../docker/support/engine.ts';
import { tier } from '../support/tiers.ts';
import { expectVerdict, runStack } from './run-stack.ts';
import { stacks } from './stacks.ts';
import { expectFirstStartAfterWipes } from './wipe.ts';

const chosen = tier === 'nightly' ? stacks : stacks.slice(0, 3);

const KINDS = {
  program: { kind: 'program' },
  speaker: { kind: 'speaker', program: process.execPath },
  server: {
    ...{ kind: 'server', nodes: ['n1'], options: {} },
    node: () => ({
      processes: [{ sources: [{ kind: 'node', file: import.meta.filename }], args: [], files: {} }],
    }),
  },
};

async function expectListedAbilities(runtime, kind) {
  const reported = Object.keys(await runtime.capabilities(KINDS[kind]));
  expect(reported).toEqual(expect.arrayContaining(abilitiesOf(runtime.name, kind)));
}

describeWithEngine('docker', () => {
  // Docker would pass the name of a missing service on to this machine's DNS server.
  it.each(chosen.filter(({ without }) => without === undefined))(
    '$name: $verdict',
    async (stack) => {
      const base = describeBaseImage(engine());
      await ensureBaseImage(engine(), base, () => undefined);
      await expectVerdict(stack, 'docker', {
        image: base.tag,
        env: { DOCKER_HOST: engine().address },
      });
    },
  );

  it('starts a wiped server as it did at first', async () => {
    const base = describeBaseImage(engine());
    await ensureBaseImage(engine(), base, () => undefined);
    await expectFirstStartAfterWipes('docker', base.tag, { DOCKER_HOST: engine().address });
  });

  it.each(['program', 'server'])('implements the abilities that are listed for a %s', (kind) =>
    expectListedAbilities(createDockerRuntime({ engine: engine() }), kind),
  );
});

describe('process', () => {
  it.each(chosen.filter(({ services }) => services === undefined))('$name: $verdict', (stack) =>
    expectVerdict(stack, 'process'),
  );

  it.each(chosen.filter(({ services }) => services !== undefined))(
    '$name: refused',
    async (stack) => {
      const { exitCode, stdout, stderr } = await runStack(stack, 'process', {
        flags: ['--binary', process.execPath],
      });
      expect(stdout + stderr).toMatch(/the process runtime does not support .*volumes \(app/);
      expect(exitCode).toBe(254);
    },
  );

  it('starts a wiped server as it did at first', () => expectFirstStartAfterWipes('process'));

  it.each(Object.keys(KINDS))('implements the abilities that are listed for a %s', (kind) =>
    expectListedAbilities(createProcessRuntime(), kind),
  );
});
