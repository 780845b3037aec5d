// How each runtime measures the effect of a fault. A nemesis names only what is measured.

import type { RuntimeName } from '../types.ts';

const RELAY = 'counters of the relay, or of the clients’ forwarder';
const FILE_SYSTEM = 'counters of Ordeal’s file system';
const TRACER = 'the holds that the tracer reports';
const SANDBOXED = 'for servers, as in docker';

/** A single text holds for every runtime that can inject the fault. For pods, see docs/reference/attach-kubernetes.md. */
export const MEASUREMENTS = {
  state: {
    docker: 'the container’s state and start time',
    process: 'the state and id of the process in /proc',
    sim: 'the node’s state and incarnation',
  },
  drops: {
    docker: 'iptables counters in the receiver’s sandbox, with probes',
    process: `the router’s counters, with probes; ${SANDBOXED}`,
    sim: 'the network’s counters, with probes',
  },
  transit: {
    docker: 'TCP probes between sandboxes, on the path of the node’s connections',
    process: `probes through the router; ${SANDBOXED}`,
    sim: 'probes through the network',
  },
  arrivals: {
    docker: 'numbered datagrams between sandboxes',
    process: `the router’s counters, with probes; ${SANDBOXED}`,
    sim: 'the network’s counters',
  },
  exchanges: { docker: RELAY, process: RELAY, sim: 'the network’s counters' },
  time: {
    docker:
      'the node’s wall clock, best of 5 round trips; without a `clock` hook, a server’s own last read of the time',
    process: `the node’s wall clock, one round trip; ${SANDBOXED}`,
    sim: 'the clock, exactly',
  },
  storage: { docker: FILE_SYSTEM, process: FILE_SYSTEM, sim: 'the disk’s counters' },
  throttling: {
    docker: 'the control group’s counters',
    process: 'the control group’s counters',
    sim: 'periods in which the node was stopped',
  },
  memory: {
    docker: 'the engine’s out-of-memory event',
    process: 'the control group’s `oom_kill` counter',
    sim: 'the node’s state',
  },
  breakpoints: { docker: TRACER, process: TRACER, sim: 'not available' },
  pods: 'iptables counters in the pod, with probes, and the pod’s status',
  address: 'the address of the node’s network interface',
  voters: 'the voters that the system reports before and after',
  version: 'each node’s version and fingerprint before and after its restart',
  point: 'the call or file operation at which the system was stopped',
} as const satisfies Record<
  string,
  string | Record<Exclude<RuntimeName, 'attach' | 'kubernetes'>, string>
>;

export type Measurement = keyof typeof MEASUREMENTS;
