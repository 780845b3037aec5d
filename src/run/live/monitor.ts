// Asks nodes for their status: to find the leader that a fault is to hit, to know when a cluster
// serves, and for the report's lanes of roles and terms.

import { OVER, sleep } from '../../base/clock.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import type { Secrets } from '../../base/secrets/secrets.ts';
import { Roster } from '../../faults/roster.ts';
import type { Statuses, Survey } from '../../faults/survey.ts';
import type { NodeId } from '../../node/types.ts';
import type { Phase } from '../../runtime/faults.ts';
import type { Cluster, Connection } from '../../runtime/types.ts';
import { noCommands } from '../../system/explain-command.ts';
import type { NodeAccess } from '../../system/node-access.ts';
import { claimsToLead, hasMemberRole } from '../../system/roles.ts';
import type { NamedTarget, NodeStatus, System } from '../../system/system.ts';
import { describeError } from '../lifecycle/hook-failure.ts';
import { connectTo, endpointOf } from './reach-node.ts';
import type { RoleLines } from './role-lines.ts';

/**
 * The time limit of a status request, unless the system sets one. It is below the polling interval
 * of 500 ms, so that a silent node does not hold up the next poll for long.
 */
const STATUS_TIMEOUT_MS = 400;
/**
 * The pause between the polls of a wait. A poll may cost each node a process and a login, which slowed
 * down the start that it waited for. So the pause grows with the wait, up to the regular interval.
 */
const PAUSE = { minMs: 50, maxMs: 500, shareOfWait: 0.05 };
/** The name that it connects under: no client's, so that no fault disturbs it. */
export const MONITOR = 'monitor';

export class Monitor {
  readonly #cluster: Cluster;
  readonly #system: System;
  readonly #options: JsonObject;
  readonly #roster: Roster;
  readonly #secrets: Secrets | undefined;
  readonly #connections = new Map<NodeId, Connection>();
  /** Told of the answers of every poll. */
  onPoll: ((statuses: Statuses) => void) | null = null;
  /** Set in a run with points. */
  beginPreparation: NodeAccess['beginPreparation'];
  /** Receives the mistakes of hooks. */
  giveUp: NodeAccess['giveUp'];
  noteRefusal: NodeAccess['noteRefusal'];
  noteObstacle: NodeAccess['noteObstacle'];
  warn: NodeAccess['warn'];
  roleLines: RoleLines | undefined;
  /** Why `afterStart` has not yet succeeded for an incarnation, which until then has no status. */
  pendingHook: ((node: NodeId, life: string | null) => string | null) | null = null;
  /** Once `status` has worked for a whole start, an error in a rare state is only a failed poll. */
  hasStarted = false;
  /** The members without clients, and the gateways in front of them. See `findMembers`. */
  hiddenMembers: readonly NodeId[] = [];
  gateways: readonly NodeId[] = [];
  /** When each node last returned a status in a poll. */
  readonly respondedAt = new Map<NodeId, number>();
  /** For each node whose latest status was null, the response that `status` gave as the reason. */
  readonly answers = new Map<NodeId, string>();
  #polling: Promise<Statuses> | null = null;
  #last: Statuses = new Map();
  /** What each node said last, or that it did not; a poll that goes on has its part in it. */
  readonly #newest = new Map<NodeId, NodeStatus | null>();
  readonly #errors = new Map<NodeId, string>();

  /** `options` are the system's own settings for this run. */
  constructor(
    cluster: Cluster,
    system: System,
    options: JsonObject,
    roster: Roster = new Roster(cluster.nodes),
    secrets?: Secrets,
  ) {
    this.#secrets = secrets;
    this.#roster = roster;
    this.#cluster = cluster;
    this.#system = system;
    this.#options = options;
  }

  /** What the last poll found. */
  get last(): Statuses {
    return this.#last;
  }

  /** Why the latest status request failed, for each node whose request threw or timed out. */
  get errors(): ReadonlyMap<NodeId, string> {
    return this.#errors;
  }

  /**
   * Asks all active nodes at once; null for those that do not answer. Polls that overlap share one
   * answer.
   */
  poll(): Promise<Statuses> {
    this.#polling ??= this.#ask().finally(() => {
      this.#polling = null;
    });
    return this.#polling;
  }

  async #ask(): Promise<Statuses> {
    const answers = await Promise.all(
      this.#roster.active.map(async (node) => {
        const status = await this.status(node);
        this.#newest.set(node, status);
        if (status !== null) this.respondedAt.set(node, this.#cluster.clock.now());
        return [node, status] as const;
      }),
    );
    this.#last = this.#ofActive(answers);
    this.onPoll?.(this.#last);
    return this.#last;
  }

  /**
   * As `poll`, for those who cannot wait for nodes that do not answer: these are then as they were
   * when they were asked before.
   */
  async glance(patienceMs: number): Promise<Statuses> {
    const enough = new AbortController();
    const polled = this.poll().finally(() => enough.abort(OVER));
    await Promise.race([polled, sleep(this.#cluster.clock, patienceMs, enough.signal)]);
    return this.#ofActive([...this.#newest]);
  }

  /** A node may have been removed since it was asked. */
  #ofActive(answers: readonly (readonly [NodeId, NodeStatus | null])[]): Statuses {
    return new Map(answers.filter(([node]) => this.#roster.active.includes(node)));
  }

  /**
   * Whether the voters serve. While a change is undecided, one configuration suffices: the others
   * may lack the leader, or contain a node that has already left.
   */
  isReady(statuses: Statuses): boolean {
    return this.#roster.configurations.some((voters) =>
      this.#system.isReady(statusesOf(voters, statuses)),
    );
  }

  /** Requests the status of one node. The answer is not part of any poll. */
  async status(node: NodeId): Promise<NodeStatus | null> {
    const { status, life } = await this.#cluster.nodeState(node, true);
    if (status !== 'running') {
      this.#errors.delete(node);
      this.drop(node);
      return null;
    }
    const pending = this.pendingHook?.(node, life) ?? null;
    if (pending !== null) {
      this.#errors.set(node, pending);
      return null;
    }
    try {
      const { statusTimeoutMs = STATUS_TIMEOUT_MS } = this.#system;
      let reason: string | undefined;
      const access = {
        ...this.accessTo(node),
        ...(this.hasStarted && { giveUp: undefined }),
        noteObstacle(text: string): void {
          reason = text;
        },
      };
      const answer = await ((this.hiddenMembers.includes(node) &&
        this.#system.memberStatus?.(access, statusTimeoutMs)) ||
        this.#system.status(access, statusTimeoutMs));
      this.#errors.delete(node);
      if (answer === null) this.drop(node);
      if (answer !== null || reason === undefined) this.answers.delete(node);
      else this.answers.set(node, describeError(this.#secrets?.redact(reason) ?? reason));
      // A gateway may have forwarded the request to a member.
      const isForwarded = this.gateways.includes(node) && hasMemberRole(answer, node);
      return isForwarded ? { role: 'node', leader: null, details: {} } : answer;
    } catch (error) {
      this.#errors.set(node, describeError(error));
      // Not reachable now, or not over this connection any more: the next poll tries again.
      this.drop(node);
      return null;
    }
  }

  accessTo(node: NodeId): NodeAccess {
    const { nodes, clock, servers } = this.#cluster;
    return {
      node,
      nodes: this.#roster.active,
      allNodes: nodes,
      clock,
      options: this.#options,
      secrets: this.#secrets,
      ...(servers?.secret && { podSecret: servers.secret.bind(servers) }),
      roleLines: this.roleLines?.of(node),
      beginPreparation: this.beginPreparation,
      giveUp: this.giveUp,
      noteRefusal: this.noteRefusal,
      noteObstacle: this.noteObstacle,
      warn: this.warn,
      connect: (other = node) => this.#connect(other),
      endpoint: (port, other = node) => endpointOf(this.#cluster, MONITOR, other, port),
      host: (other) => this.#cluster.servers?.host(other) ?? other,
      isListening: async (port, timeoutMs) =>
        (await this.#cluster.servers?.isListening(node, port, timeoutMs)) ?? false,
      execute: async (argv, signal, other = node, onStderr) => {
        const printed = await this.#cluster.servers?.execute(other, argv, signal, onStderr);
        if (printed === undefined) throw noCommands(other);
        return printed;
      },
      setProcess: async (name, isUp) => this.#cluster.servers?.setProcess(node, name, isUp),
    };
  }

  async #connect(node: NodeId): Promise<Connection> {
    const kept = this.#connections.get(node);
    if (kept !== undefined) return kept;
    const connection = await connectTo(this.#cluster, MONITOR, node);
    this.#connections.set(node, connection);
    return connection;
  }

  /** Closes the kept connection to a node, so that the next request opens a new one. */
  drop(node: NodeId): void {
    this.#connections.get(node)?.close();
    this.#connections.delete(node);
  }

  /**
   * Polls until the cluster serves; false when it did not within `timeoutMs`, or the signal came
   * first.
   */
  untilReady(timeoutMs: number, signal: AbortSignal): Promise<boolean> {
    return this.until((statuses) => this.isReady(statuses), timeoutMs, signal);
  }

  /** As `untilReady`, until something else holds. */
  async until(
    holds: (statuses: Statuses) => boolean,
    timeoutMs: number,
    signal: AbortSignal,
  ): Promise<boolean> {
    const { clock } = this.#cluster;
    const start = clock.now();
    const waitedMs = (): number => (clock.now() - start) / 1e6;
    // Only real servers are slowed down by polls.
    const growth = clock.setSharedTimer ? PAUSE.shareOfWait : 0;
    for (let leastMs = 10; waitedMs() < timeoutMs && !signal.aborted; leastMs = PAUSE.minMs) {
      if (holds(await this.poll())) return true;
      // The last poll stays close to the limit.
      const longMs = Math.min(PAUSE.maxMs, waitedMs() * growth, (timeoutMs - waitedMs()) / 2);
      await sleep(clock, Math.max(leastMs, longMs), signal);
    }
    return false;
  }

  /** Runs the system's setup once every node is up. Returns false if they were not up in time. */
  async setUp(timeoutMs: number, signal: AbortSignal): Promise<boolean> {
    const { setup } = this.#system;
    const [first] = this.#roster.active;
    if (setup === undefined || first === undefined) return true;
    const areThere = (statuses: Statuses) => ![...statuses.values()].includes(null);
    if (!(await this.until(areThere, timeoutMs, signal))) return false;
    await setup(this.accessTo(first), signal);
    return true;
  }

  close(): void {
    for (const node of this.#cluster.nodes) this.drop(node);
  }
}

/** The statuses of exactly these nodes. */
export function statusesOf(nodes: readonly NodeId[], statuses: Statuses): Statuses {
  return new Map(nodes.map((node) => [node, statuses.get(node) ?? null]));
}

/** Of the nodes that claim to lead, the first with the highest term. */
function leaderOf(statuses: Statuses): NodeId | null {
  let leader: NodeId | null = null;
  let highest: Json = 0;
  for (const [node, status] of statuses) {
    if (status === null || !claimsToLead(status, node)) continue;
    const term = status.details['term'] ?? 0;
    if (leader === null || compareTerms(term, highest) > 0) {
      leader = node;
      highest = term;
    }
  }
  return leader;
}

/** Terms that are not numbers, such as the ballots `9.n2` and `10.n1`, are in natural order. */
function compareTerms(a: Json, b: Json): number {
  const difference = Number(a) - Number(b);
  if (!Number.isNaN(difference)) return difference;
  const textOf = (term: Json): string => JSON.stringify(term).replace(/^\W+/, '');
  return textOf(a).localeCompare(textOf(b), 'en', { numeric: true });
}

/**
 * Where nodes disagree on what a name stands for, the leader is believed, then the others in their
 * order.
 */
export function surveyOf(statuses: Statuses, system: Pick<System, 'isReady'>): Survey {
  const leader = leaderOf(statuses);
  const roles: Record<NodeId, string> = {};
  let named: Record<string, NamedTarget> = {};
  for (const [node, status] of statuses) {
    if (status === null) continue;
    roles[node] = status.role;
    const targets = status.targets ?? {};
    named = node === leader ? { ...named, ...targets } : { ...targets, ...named };
  }
  return { phase: phaseOf(statuses, system), leader, roles, named };
}

function phaseOf(statuses: Statuses, system: Pick<System, 'isReady'>): Phase {
  if (!system.isReady(statuses)) return 'stalled';
  return [...statuses.values()].includes(null) ? 'degraded' : 'healthy';
}
