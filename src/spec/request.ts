// The request for a run. The command line, the library and campaigns all build one, and the code in
// this directory turns it into a `RunSpec`.

import type { JsonObject } from '../base/json.ts';
import type { FaultPlan } from '../runtime/faults.ts';
import type { RuntimeName } from '../runtime/types.ts';
import type { Zones } from '../system/zones.ts';

/**
 * The settings that decide what a run does. Each matches a flag of `ordeal run`. A missing setting
 * comes from the finding or planted bug, then from the system, then from Ordeal's defaults.
 */
export interface SpecSettings {
  /** Where the nodes run. Default: `auto`, which is Docker if an engine responds, else processes. */
  readonly runtime?: RuntimeName | 'auto' | undefined;
  /** Number of nodes. */
  readonly nodes?: number | undefined;
  /** Names of the nodes, for programs that speak Maelstrom's protocol. */
  readonly nodeNames?: readonly string[] | undefined;
  /** An image to run instead of the one in the system's definition. */
  readonly image?: string | undefined;
  /** A local program to run instead of the one in the system's definition. */
  readonly binary?: string | undefined;
  /** The zone of each node and the latencies between zones, or the path of a JSON file with them. */
  readonly zones?: Zones | string | undefined;
  readonly workload?: string | undefined;
  /** Kinds of faults to inject. `[]` and `['none']` both mean no faults. */
  readonly nemesis?: readonly string[] | undefined;
  /** Injects faults at this fixed interval instead of at random times. */
  readonly nemesisIntervalMs?: number | undefined;
  /** Length of the main phase. */
  readonly timeLimitMs?: number | undefined;
  /** Operations per second over all clients; null for no limit. */
  readonly rate?: number | null | undefined;
  /** Number of concurrent clients. */
  readonly concurrency?: number | undefined;
  /** Number of further clients, which send requests only while the others are blocked. */
  readonly standbyClients?: number | undefined;
  /** Number of keys in use at one time. */
  readonly keys?: number | undefined;
  /** Operations on one key before it is retired. */
  readonly operationsPerKeyMax?: number | undefined;
  /** An operation without a result after this time is indeterminate. */
  readonly operationTimeoutMs?: number | undefined;
  /** For transactions: the consistency models that must hold. */
  readonly consistency?: readonly string[] | undefined;
  /** For transactions: a read may miss the earlier writes of its own transaction. */
  readonly bufferedWrites?: boolean | undefined;
  /** For banks: balances may be negative. */
  readonly negativeBalances?: boolean | undefined;
  /** For queues: an element may be delivered more than once. */
  readonly atLeastOnce?: boolean | undefined;
  /** For bounded staleness: how long ago a value that is read may have been replaced. */
  readonly maxStalenessMs?: number | undefined;
  /** For bounded staleness: how many newer versions of a value that is read may exist. */
  readonly maxVersionsBehind?: number | undefined;
  /** For registers: writes some keys only once, and reads them from every node at the end. */
  readonly writeOnce?: boolean | undefined;
  /** For transactions: the maximum number of operations in one. */
  readonly txnLengthMax?: number | undefined;
  /** The fraction of operations that must succeed, from 0 to 1. */
  readonly availability?: number | undefined;
  /** For Maelstrom programs: uses Maelstrom's operation mix, pacing and final reads. */
  readonly likeMaelstrom?: boolean | undefined;
  /** Idle time between healing and the final reads. Default: none, or 10 s with `likeMaelstrom`. */
  readonly recoveryMs?: number | undefined;
  /** Checks the history during the run, and stops at the first violation. */
  readonly stopOnViolation?: boolean | undefined;
  /** `short` lowers a supported server's failure-detection timeouts. Default: the config's choice. */
  readonly failureDetectors?: 'short' | 'configured' | undefined;
  /** Values for the options that the system declares. */
  readonly options?: JsonObject | undefined;
  /** Planted bugs to enable. Their workload, nemeses and settings become the defaults. */
  readonly bugs?: readonly string[] | undefined;
  /** A known finding of the system. Its workload, nemeses and settings become the defaults. */
  readonly finding?: string | undefined;
  /** A fault plan to execute instead of a generated one, or the path of a JSON file with one. */
  readonly plan?: FaultPlan | string | undefined;
  /** `core` checks that the healthy nodes serve while others stay faulty. Default in simulation. */
  readonly liveness?: 'core' | 'none' | undefined;
  /** Checks the system's internal invariants. Default: true. */
  readonly invariants?: boolean | undefined;
  /** Simulation only. `swarm` samples the simulation profile and unset settings from the seed. */
  readonly world?: 'calm' | 'swarm' | undefined;
  /** Decides operations, faults and targets. Default: random. */
  readonly seed?: number | undefined;
}

/** The settings of a search over many seeds. Simulation only. */
export interface SearchSettings {
  /** Runs this many seeds, starting at `seed`. */
  readonly seeds?: number | undefined;
  /** `guided` runs the same seeds, and adds the spec to each failure. Default: `random`. */
  readonly search?: 'random' | 'guided' | undefined;
  /** Number of worker threads. Default: 1. */
  readonly jobs?: number | undefined;
  /** Stops at the first seed that is not valid. */
  readonly bail?: boolean | undefined;
}

/** The settings that decide where a system is defined and what is recorded of a run. */
export interface RecordSettings {
  /** Stores every message in `messages.jsonl`. Not available on Docker. */
  readonly messages?: boolean | undefined;
  /** Keeps the nodes' data directories in `data/` unless the run is valid. Not in simulation. */
  readonly keepData?: boolean | undefined;
  /** Stores the metrics of the nodes in `metrics.jsonl`. Default: true. */
  readonly metrics?: boolean | undefined;
  /** Proxies each client, to detect requests sent after an indeterminate result. */
  readonly watchClients?: boolean | undefined;
  /** Serves the metrics of the nodes to Prometheus on this port of 127.0.0.1. */
  readonly metricsPort?: number | undefined;
  /** The config file that defines the system. Default: the nearest one. */
  readonly config?: string | undefined;
  /** The directory in which runs are stored. Default: `runs`. */
  readonly out?: string | undefined;
}

/** Every setting of `ordeal run`, except those that only affect what it prints. */
export type RunSettings = SpecSettings & SearchSettings & RecordSettings;

/** A request to test the system of this name. */
export interface TestRequest extends RunSettings {
  readonly system: string;
}
