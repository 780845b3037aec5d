// Compares the order in which Ordeal and `docker compose` start Compose files, on stand-ins.
//
//   npm run build && npx tsx bench/compose/start-order.ts [--times 5] [--compose PROGRAM] FILE…
//
// Independent services start concurrently, so the order is partial. One event precedes another if
// `depends_on` requires that, or if it is clearly earlier in every start under Compose. The exit
// code is 1 if any start has such a pair in the other order. Engines without `start_interval` wait
// for `interval` during `start_period`, so their times differ from Ordeal's.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { start } from '../../src/library/ordeal.ts';
import { findEngine } from '../../src/runtime/docker/engine/engine.ts';
import { ensureDebianImage } from '../../src/runtime/docker/images/debian-image.ts';
import { type StandIns, standInsFor } from './stand-ins.ts';

/** Starting a container on a busy host can take this long, so closer events are concurrent. */
const CLEARLY_EARLIER_MS = 3_000;
const LOGS = { polls: 60, everyMs: 1_000 };

/** Milliseconds since the first event, by names such as `db ready`. */
type Timeline = ReadonlyMap<string, number>;
type Pair = readonly [earlier: string, later: string];

const { values, positionals: files } = parseArgs({
  allowPositionals: true,
  options: { times: { type: 'string', default: '5' }, compose: { type: 'string' } },
});
const times = Number(values.times);
if (files.length === 0 || !(times >= 1)) throw new Error('expected [--times N] and Compose files');
const search = await findEngine();
if (!search.found) throw new Error(search.reason);
const image = await ensureDebianImage({
  engine: search.engine,
  source: { kind: 'debian', packages: ['coreutils'], program: '/bin/sh' },
  progress: console.error,
});
for (const file of files) await compare(file);

async function compare(file: string): Promise<void> {
  const standIns = standInsFor(readFileSync(file, 'utf8'), image);
  const folder = mkdtempSync(join(tmpdir(), 'start-order-'));
  writeFileSync(join(folder, 'compose.yaml'), standIns.yaml);
  const repeat = async (once: typeof underCompose): Promise<Timeline[]> => {
    const timelines: Timeline[] = [];
    while (timelines.length < times) timelines.push(await once(folder, standIns));
    return timelines;
  };
  const both = [repeat(underCompose), repeat(underOrdeal)] as const;
  // Each side removes its containers even if the other one fails.
  await Promise.allSettled(both);
  const [compose, ordeal] = await Promise.all(both);
  rmSync(folder, { recursive: true });
  const pairs = orderOf(compose, standIns);
  const lines = [`${file}: ${standIns.services.length} services, ${pairs.length} ordered pairs`];
  for (const [name, timelines] of Object.entries({ compose, ordeal })) {
    for (const timeline of timelines) {
      const wrong = pairs.filter((pair) => gapMs(timeline, pair) < 0);
      if (wrong.length > 0) process.exitCode = 1;
      lines.push(
        `  ${name.padEnd(7)} ${wrong.length > 0 ? 'DIFFERS' : 'same'}  ${starts(timeline)}`,
      );
      lines.push(...wrong.map(([earlier, later]) => `    ${later} before ${earlier}`));
    }
  }
  console.log(lines.join('\n'));
}

async function underCompose(cwd: string, standIns: StandIns): Promise<Timeline> {
  const compose = values.compose ?? ['docker', 'compose'];
  const run = execa({ cwd });
  try {
    await run`${compose} up --detach --pull never`;
    return await readTimeline(standIns, async () => (await run`${compose} logs`).stdout);
  } finally {
    await run`${compose} down --timeout 0 --volumes`;
  }
}

async function underOrdeal(folder: string, standIns: StandIns): Promise<Timeline> {
  const stack = await start({ compose: join(folder, 'compose.yaml') });
  try {
    return await readTimeline(standIns, async () =>
      (await Promise.all(standIns.services.map((name) => stack.logs(name)))).join('\n'),
    );
  } finally {
    await stack.stop();
  }
}

/** Waits until every service has logged both of its events. */
async function readTimeline(
  { services }: StandIns,
  logs: () => Promise<string>,
): Promise<Timeline> {
  for (let poll = 0; poll < LOGS.polls; poll++) {
    const events = [...(await logs()).matchAll(/event (\S+ \w+) (\d+)/g)]
      .map(([, name = '', time]) => ({ name, time: Number(time) }))
      .sort((a, b) => a.time - b.time);
    const timeline = new Map(events.map(({ name, time }) => [name, time - (events[0]?.time ?? 0)]));
    if (timeline.size === 2 * services.length) return timeline;
    await sleep(LOGS.everyMs);
  }
  throw new Error('not every service became ready');
}

function orderOf(timelines: readonly Timeline[], { waits }: StandIns): readonly Pair[] {
  const events = [...(timelines[0]?.keys() ?? [])];
  const isRequired = ([earlier, later]: Pair): boolean =>
    waits.some(({ service, on }) => earlier === `${on} ready` && later === `${service} started`);
  // Compose starts the services that wait for the same conditions one by one, in any order.
  const conditionsOf = (event: string): string =>
    waits
      .filter(({ service }) => event.startsWith(`${service} `))
      .map(({ on }) => on)
      .sort()
      .join();
  const isClear = (pair: Pair): boolean =>
    conditionsOf(pair[0]) !== conditionsOf(pair[1]) &&
    timelines.every((timeline) => gapMs(timeline, pair) > CLEARLY_EARLIER_MS);
  return events
    .flatMap((earlier) => events.map((later): Pair => [earlier, later]))
    .filter((pair) => isRequired(pair) || isClear(pair));
}

function gapMs(timeline: Timeline, [earlier, later]: Pair): number {
  return Number(timeline.get(later)) - Number(timeline.get(earlier));
}

function starts(timeline: Timeline): string {
  return [...timeline]
    .filter(([event]) => event.endsWith(' started'))
    .map(([event, ms]) => `${event.split(' ')[0]} ${(ms / 1_000).toFixed(1)} s`)
    .join(', ');
}
