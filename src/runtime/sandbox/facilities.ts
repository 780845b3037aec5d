// What a sandbox can really do with this engine, this kernel and the tools in the image. Found by
// trying each thing in a throwaway container, because neither a tool's presence nor a kernel's
// version settles it.

import { HarnessError, messageOf } from '../../base/errors.ts';
import { KILLED, type RunTool } from './run-tool.ts';

/** One thing that was tried. */
export type Facility =
  | { readonly works: true; readonly mechanism: string }
  | { readonly works: false; readonly reason: string };

export type FacilityName =
  /** Drop packets by address and port. */
  | 'drop'
  /** Drop a share of the packets. */
  | 'loss'
  /** Redirect outbound connections to a relay. */
  | 'redirect'
  /** Send a share of the packets twice. */
  | 'duplicate'
  /** Delay and reorder the packets of single links. */
  | 'netem'
  /** Duplicate packets on one link while netem acts on another. Current kernels refuse this. */
  | 'netemDuplicate'
  /** Limit the bandwidth of single links. */
  | 'shape'
  /** Inspect and configure network interfaces. */
  | 'addresses'
  /** Skew a node's wall clock from outside. */
  | 'faketime';

/** Which flavour of iptables is used, or null where none works. */
export type Firewall = 'nft' | 'legacy' | null;

export interface Facilities {
  readonly firewall: Firewall;
  readonly found: Readonly<Record<FacilityName, Facility>>;
}

/** A chain that is never reached, with every match that faults need. */
const DROP_RULES = `*filter
:ordeal-probe - [0:0]
-A ordeal-probe -s 198.18.0.1 -p tcp ! --dport 7000 -j RETURN
-A ordeal-probe -s 198.18.0.1 -j DROP
COMMIT
`;
const LOSS_RULES = `*filter
:ordeal-probe - [0:0]
-A ordeal-probe -m statistic --mode random --probability 0.5 -j DROP
COMMIT
`;
const REDIRECT_RULES = `*nat
:ordeal-probe - [0:0]
-A ordeal-probe -p tcp -j REDIRECT --to-ports 7001
COMMIT
`;
const DUPLICATE_RULES = `*mangle
:ordeal-probe - [0:0]
-A ordeal-probe -m statistic --mode random --probability 0.5 -j TEE --gateway 198.18.0.1
COMMIT
`;
const CLASSIFY_RULES = `*mangle
:ordeal-probe - [0:0]
-A ordeal-probe -d 198.18.0.1 -p tcp --dport 7000 -j CLASSIFY --set-class 1:10
COMMIT
`;
/** Of a network of its own, without a route: nothing that is probed here is disturbed. */
const SHAPE_COMMANDS = [
  'qdisc add dev lo root handle 1: htb',
  'class add dev lo parent 1: classid 1:10 htb rate 20000bps',
].join('\n');
/** Below the class of the commands above. */
const NETEM_COMMAND =
  'qdisc add dev lo parent 1:10 handle 10: netem limit 100 delay 1ms reorder 1%';
const NETEM_DUPLICATE_COMMANDS = [
  'class add dev lo parent 1: classid 1:11 htb rate 20000bps',
  'qdisc add dev lo parent 1:11 handle 11: netem limit 100 duplicate 1%',
].join('\n');
const SHOW_ADDRESSES = ['ip', 'address', 'show'] as const;

/**
 * What is tried, as text: what an earlier version found out by other means is not taken for its
 * answer.
 */
export const WHAT_IS_TRIED = [
  DROP_RULES,
  LOSS_RULES,
  REDIRECT_RULES,
  DUPLICATE_RULES,
  CLASSIFY_RULES,
  SHAPE_COMMANDS,
  NETEM_COMMAND,
  NETEM_DUPLICATE_COMMANDS,
  ...SHOW_ADDRESSES,
].join('');

/**
 * Tries everything in a sandbox, where `run` runs tools. `faketime` is where it has libfaketime;
 * null: nobody's clock is to be skewed. Never rejects.
 */
export async function probeFacilities(run: RunTool, faketime: string | null): Promise<Facilities> {
  const [nft, legacy, qdiscs, addresses, clock] = await Promise.all([
    attempt(run, restore('nft'), DROP_RULES),
    attempt(run, restore('legacy'), DROP_RULES),
    probeQdiscs(run),
    attempt(run, SHOW_ADDRESSES),
    faketime === null ? 'clock skew is not used in this sandbox' : probeFaketime(run, faketime),
  ]);
  // iptables-legacy is on its way out of the kernel, so it comes second.
  const firewall: Firewall = nft === null ? 'nft' : legacy === null ? 'legacy' : null;
  const [loss, redirect, duplicate, classify] =
    firewall === null
      ? [nft, nft, nft, nft]
      : [
          await attempt(run, restore(firewall), LOSS_RULES),
          await attempt(run, restore(firewall), REDIRECT_RULES),
          await attempt(run, restore(firewall), DUPLICATE_RULES),
          await attempt(run, restore(firewall), CLASSIFY_RULES),
        ];
  const iptables = `iptables (${firewall})`;
  return {
    firewall,
    found: {
      drop: facility(firewall === null ? nft : null, iptables),
      loss: facility(loss, `${iptables} statistic`),
      redirect: facility(redirect, `${iptables} REDIRECT`),
      duplicate: facility(duplicate, `${iptables} TEE`),
      netem: facility(qdiscs.netem ?? classify, 'tc netem'),
      netemDuplicate: facility(qdiscs.duplicate ?? classify, 'tc netem'),
      shape: facility(qdiscs.shape ?? classify, 'tc htb'),
      addresses: facility(addresses, 'new network interface'),
      faketime: facility(clock, 'libfaketime'),
    },
  };
}

/**
 * Like `probeFacilities`, but rejects with a `HarnessError` if a tool is killed or times out, which
 * must not be mistaken for a missing tool. The caller may add to `interruptions` in the meantime.
 */
export async function probeCompletely(
  run: RunTool,
  faketime: string | null,
  interruptions: string[] = [],
): Promise<Facilities> {
  const watched: RunTool = (argv, stdin) =>
    run(argv, stdin).catch((error: unknown) => {
      const message = messageOf(error);
      if (message.includes(KILLED) || message.includes('took longer than')) {
        interruptions.push(message);
      }
      throw error;
    });
  const facilities = await probeFacilities(watched, faketime);
  if (interruptions.length === 0) return facilities;
  throw new HarnessError({
    message: `checking which faults this host allows did not finish: ${interruptions[0]}`,
    hint: 'try again; if it keeps failing, check the load of the machine, and the log of its engine',
  });
}

/** The command that applies rules without touching others. */
export function restore(firewall: 'nft' | 'legacy'): readonly string[] {
  return [`iptables-${firewall}-restore`, '--noflush'];
}

/** Reads commands from its input. */
export const TC_BATCH = ['tc', '-batch', '-'] as const;

/** One after the other: an interface has one root. */
async function probeQdiscs(
  run: RunTool,
): Promise<Readonly<Record<'shape' | 'netem' | 'duplicate', string | null>>> {
  const shape = await attempt(run, TC_BATCH, SHAPE_COMMANDS);
  const netem = shape ?? (await attempt(run, TC_BATCH, NETEM_COMMAND));
  return {
    shape,
    netem,
    duplicate: netem ?? (await attempt(run, TC_BATCH, NETEM_DUPLICATE_COMMANDS)),
  };
}

function facility(failure: string | null, mechanism: string): Facility {
  return failure === null ? { works: true, mechanism } : { works: false, reason: failure };
}

/** Null where it worked, else one line of why not. */
async function attempt(
  run: RunTool,
  argv: readonly string[],
  stdin?: string,
): Promise<string | null> {
  try {
    await run(argv, stdin);
    return null;
  } catch (error) {
    return messageOf(error);
  }
}

/**
 * Runs node under libfaketime with a clock 1,000 s ahead; the monotonic clock must stay as it is.
 */
async function probeFaketime(run: RunTool, path: string): Promise<string | null> {
  const script = `
    const { spawnSync } = require('node:child_process');
    const { existsSync } = require('node:fs');
    const library = ${JSON.stringify(path)};
    if (!existsSync(library)) throw new Error('libfaketime is not in the image');
    const ask = 'process.stdout.write(JSON.stringify([Date.now(), Number(process.hrtime.bigint()) / 1e6]))';
    const before = [Date.now(), Number(process.hrtime.bigint()) / 1e6];
    const env = { ...process.env, LD_PRELOAD: library, FAKETIME: '+1000', FAKETIME_DONT_FAKE_MONOTONIC: '1' };
    const run = spawnSync(process.execPath, ['-e', ask], { env, encoding: 'utf8', timeout: 10000 });
    if (run.error?.code === 'ETIMEDOUT') process.kill(process.pid, 'SIGKILL');
    const after = JSON.parse(run.stdout);
    if (Math.abs(after[0] - before[0] - 1e6) > 9e3) throw new Error('libfaketime does not move the wall clock');
    if (after[1] - before[1] > 9e3) throw new Error('libfaketime moves the monotonic clock too');
  `;
  const wrapped = `try { ${script} } catch (error) { process.stderr.write(error.message); process.exit(1); }`;
  const failure = await attempt(run, ['node', '-e', wrapped]);
  if (failure === null) return null;
  return (
    /libfaketime [a-z ]+/
      .exec(failure)?.[0]
      .replace(/Command.*$/, '')
      .trim() ?? failure
  );
}
