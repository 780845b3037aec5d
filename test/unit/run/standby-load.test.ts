import { describe, expect, it } from 'vitest';
import { createRandom } from '../../../src/base/random.ts';
import { eachThread } from '../../../src/generator/each-thread.ts';
import { generate } from '../../../src/generator/generate.ts';
import type { Generator } from '../../../src/generator/generator.ts';
import { once } from '../../../src/generator/once.ts';
import { script } from '../../../src/generator/script.ts';
import { stagger } from '../../../src/generator/stagger.ts';
import { createRecorder } from '../../../src/history/recorder.ts';
import { createThreads, interpret } from '../../../src/run/clients/interpreter.ts';
import { withStandby } from '../../../src/run/clients/standby-load.ts';
import { createVirtualClock } from '../../support/virtual-clock.ts';

const [ORDINARY, STANDBY, TIMEOUT_MS] = [9, 30, 2_000];
const threadOf = (process) => process % (ORDINARY + STANDBY);
const homeOf = (process) => `n${threadOf(process) % 3}`;
const isStandby = ({ process }) => threadOf(process) >= ORDINARY;
const isWrite = ({ f }) => f === 'write';
const gaps = (ops) => ops.slice(1).map(({ time }, index) => (time - ops[index].time) / 1e6);

function load(isGateway = (_node) => false): Generator {
  const operations = generate(createRandom(1), (random) => ({ f: random.pick(['read', 'write']) }));
  const paced = stagger({ random: createRandom(2), rate: 100, gaps: 'exponential' }, operations);
  return withStandby(
    { clients: STANDBY, timeoutMs: TIMEOUT_MS, homeOf, isGateway, isWrite },
    paced,
  );
}

/** `resultOf` gets the time and the node of a request. An `info` comes after the timeout. */
async function run(resultOf, untilMs, generator = load(), isHeld = (_ms) => false) {
  const clock = createVirtualClock();
  const recorder = createRecorder(clock, null, () => undefined);
  const open = new Set<number>();
  const signal = new AbortController().signal;
  let openAtEnd: number[] = [];
  clock.setTimer(untilMs - 1, () => (openAtEnd = [...open]));
  const running = interpret({
    ...{ clock, generator, recorder, signal, mayAbandon: () => false },
    threads: createThreads(ORDINARY, STANDBY),
    operationTimeoutMs: TIMEOUT_MS,
    deadline: untilMs * 1e6,
    isHeld: () => isHeld(clock.now() / 1e6),
    async open(process) {
      open.add(process);
      return {
        async invoke() {
          const type = resultOf(clock.now() / 1e6, homeOf(process));
          await new Promise<void>((end) => clock.setTimer(type === 'info' ? TIMEOUT_MS : 5, end));
          return type === 'ok' ? { type } : { type, error: { code: 'test', text: type } };
        },
        close: () => void open.delete(process),
      };
    },
  });
  await clock.runUntilSettled(running);
  const history = [...recorder.history];
  const invoked = history.filter(({ type }) => type === 'invoke');
  return { history, invoked, standby: invoked.filter(isStandby), openAtEnd };
}

const outage = (fromMs, toMs) => (ms) => (ms >= fromMs && ms < toMs ? 'info' : 'ok');

describe('standby clients', () => {
  it('send nothing to a healthy cluster', async () => {
    expect((await run(() => 'ok', 3_000)).standby).toEqual([]);
  });

  it('send requests to all nodes at a bounded pace, and at least every second one writes', async () => {
    const { standby } = await run(outage(500, Infinity), 3_500);
    expect(Math.min(...gaps(standby))).toBeGreaterThan(66);
    expect(
      Math.max(...gaps(standby.filter(({ time }) => time < 2.5e9).filter(isWrite))),
    ).toBeLessThan(200);
    expect(new Set(standby.map(({ process }) => homeOf(process))).size).toBe(3);
  });

  it('notice the end of an outage, and carry the load until the others return', async () => {
    const { history } = await run(outage(500, 1_500), 2_400);
    const served = history.filter(({ type, time }) => type === 'ok' && time > 1.5e9);
    expect(served.find(isWrite)?.time).toBeLessThan(1.65e9);
    expect(served.length).toBeGreaterThan(50);
  });

  it('stop, and close their connections, when the others return', async () => {
    const { standby, openAtEnd } = await run(outage(500, 1_500), 5_000);
    expect(standby.at(-1)?.time).toBeLessThan(3e9);
    expect(openAtEnd.map(threadOf).filter((thread) => thread >= ORDINARY)).toEqual([]);
  });

  it('reach the blocked nodes while a dead node refuses requests at once', async () => {
    const { standby } = await run((_, node) => (node === 'n0' ? 'fail' : 'info'), 1_500);
    expect(new Set(standby.map(({ process }) => homeOf(process)))).toEqual(new Set(['n1', 'n2']));
  });

  it('rarely add indeterminate writes on a minority while the majority serves', async () => {
    const { standby } = await run((_, node) => (node === 'n0' ? 'info' : 'ok'), 10_000);
    expect(standby.length).toBeLessThan(30);
  });

  it('slow down in a long outage', async () => {
    const { standby } = await run(() => 'info', 60_000);
    expect(standby.length).toBeLessThan(220);
  });

  it('are held with the others', async () => {
    const { standby } = await run(
      () => 'info',
      2_000,
      load(),
      (ms) => ms >= 500,
    );
    expect(standby.at(-1)?.time).toBeLessThan(0.5e9);
  });

  it('take no part in other phases', async () => {
    const { invoked } = await run(() => 'info', 5_000, eachThread(once({ f: 'read' })));
    expect(invoked.map(({ process }) => process).sort()).toEqual([...Array(ORDINARY).keys()]);
  });

  it('repeat their operations in a script', async () => {
    const { invoked } = await run(outage(500, 1_500), 4_000);
    const steps = invoked.map(({ time, process, f }) => ({
      at: time,
      thread: threadOf(process),
      f,
    }));
    expect((await run(outage(500, 1_500), 4_000, script(steps))).invoked).toEqual(invoked);
  });
});

it('sends no further requests to a gateway, whose queue they could fill', async () => {
  const { standby } = await run(
    outage(1_000, 4_000),
    5_000,
    load((node) => node !== 'n0'),
  );
  expect([...new Set(standby.map(({ process }) => homeOf(process)))]).toEqual(['n0']);
});
