// The steps between a fault at a file operation and the next one. They make its damage visible:
//
//   fault → recover, read, write → repeat the command → write → crash → recover, read → check
//
// The second crash reveals a recovery that serves from memory but leaves broken files.

import type { Statuses } from '../../../faults/survey.ts';
import type { FilePoint } from '../../../faults/vocabulary/point.ts';
import type { NodeId } from '../../../node/types.ts';
import type { PowerFate } from '../../../runtime/faults.ts';
import { votersOf } from '../../../system/cluster-map.ts';
import { toleratedOf } from '../../../system/quorum.ts';
import { surveyOf } from '../../live/monitor.ts';
import { coreOf } from '../../parts.ts';
import { statusesIn } from '../../topology/group-statuses.ts';
import type { Driving } from '../explorer.ts';
import type { Injection, PointSession } from '../session.ts';
import type { Stepper } from '../stepper.ts';
import type { FileGate } from './file-gate.ts';
import type { FileLoad } from './file-load.ts';
import { checkSoFar, isWrite, readBack } from './read-back.ts';

/** After this long, the recovery watch needs operations to decide. */
const QUIET_RECOVERY_MS = 12_000;
const OPERATIONS_BETWEEN_CRASHES = 5;
const SECOND_CRASH =
  'after each file fault and a few writes, the idle node is crashed once more; a violation may need that crash too';
const RETRY_MS = 20;

export class FileTrial {
  readonly #session: PointSession;
  readonly #gate: FileGate;
  readonly #load: FileLoad;
  readonly #stepper: Stepper;
  readonly #symptoms: Driving['symptoms'];
  #hasFailed = false;

  constructor(session: PointSession, gate: FileGate, load: FileLoad, driving: Driving) {
    this.#session = session;
    this.#gate = gate;
    this.#load = load;
    this.#stepper = driving.stepper;
    this.#symptoms = driving.symptoms;
  }

  get #isAlive(): boolean {
    return !this.#hasFailed && !this.#stepper.isStopped;
  }

  /** Completes the trial in progress, if there is one. */
  async complete(): Promise<void> {
    const session = this.#session;
    const [first] = session.trial;
    if (first?.point.kind !== 'files') return;
    const { point } = first;
    await session.idle();
    if (first.effect === 'sync-error' && !first.isEarly) await this.#exposeFailedSync(point);
    // A second fault may come during the recovery from the first.
    for (let faults = 0; faults < session.trial.length;) {
      faults = session.trial.length;
      await this.#recover(point.node);
    }
    this.#gate.enter(null);
    const last = session.trial.at(-1) as Injection;
    // A cause that was repeated in vain has had these steps before.
    if (session.table?.tried.has(last.id) !== false) await this.#exposeLatentDamage(point, last);
    session.targets.aim(null);
    await this.#symptoms.endTrial();
  }

  /** A retry succeeds without writing the pages, but a later write to them would repair the loss. */
  async #exposeFailedSync({ node, maintenance }: FilePoint): Promise<void> {
    if (maintenance !== undefined && this.#session.mayExit(node) && this.#load.hasCommandFailed)
      await this.#load.execute(node, maintenance);
    await this.#load.awaitQuiet();
    if (this.#session.mayExit(node)) await this.#crash(node, 'lost');
  }

  async #exposeLatentDamage({ node, maintenance }: FilePoint, last: Injection): Promise<void> {
    const session = this.#session;
    const stepper = this.#stepper;
    if (maintenance !== undefined && this.#isAlive) await this.#load.execute(node, maintenance);
    const from = stepper.now;
    for (let done = 0; done < OPERATIONS_BETWEEN_CRASHES && this.#isAlive; done++)
      await stepper.next();
    await this.#load.awaitQuiet();
    // A loss of these writes would be blamed on this fault, so it is left to their own points.
    const isUncovered = maintenance !== undefined || this.#gate.activeAt < from;
    const losesPower = last.effect === 'sync-error' || (last.effect !== 'kill' && isUncovered);
    session.notes.add(SECOND_CRASH);
    await this.#crash(node, losesPower ? 'lost' : undefined);
    await this.#recover(node);
    await this.#dependOn(node);
    if (!this.#isAlive || session.table === null) return;
    if (!(await readBack(stepper, session.dependencies.workload))) return;
    const verdict = await checkSoFar(stepper);
    if (verdict === 'valid') session.cleared.push(last);
    if (verdict === 'invalid') stepper.isEnded = true;
  }

  async #crash(node: NodeId, power: PowerFate | undefined): Promise<void> {
    this.#session.forbidExit(node);
    await this.#session.idle();
    if (!this.#isAlive) return;
    this.#session.recordCrash(node, power);
    await this.#session.crash(node, power);
  }

  async #recover(node: NodeId): Promise<void> {
    await this.#awaitReady([node]);
    if (!this.#isAlive) return;
    await readBack(this.#stepper, this.#session.dependencies.workload);
    await this.#stepper.awaitService();
  }

  async #awaitReady(nodes: readonly NodeId[]): Promise<void> {
    const session = this.#session;
    const { monitor, signals } = this.#stepper.live;
    const isDone = (statuses: Statuses): boolean =>
      !this.#isAlive ||
      (!session.isBusy && monitor.isReady(statuses) && nodes.every((node) => statuses.get(node)));
    await session.idle();
    // A poll in progress may contain the answer of the previous incarnation.
    await monitor.poll();
    const { withinMs = Number.POSITIVE_INFINITY } = session.dependencies.system.recovery ?? {};
    if (await monitor.until(isDone, Math.min(QUIET_RECOVERY_MS, withinMs / 3), signals.work))
      return;
    await this.#stepper.awaitRecovery();
    if (!(await monitor.until(isDone, session.start.limitMs, signals.work)))
      this.#fail(`${nodes.join(', ')} did not respond after a restart`);
  }

  /** Kills the largest minority of its group, so that every quorum contains this one. */
  async #dependOn(node: NodeId): Promise<void> {
    const session = this.#session;
    const { system, workload } = session.dependencies;
    const { monitor, topology } = this.#stepper.live;
    const all = [...monitor.last.keys()];
    const group = topology.map.groups.find(({ nodes }) => nodes.includes(node));
    if (group === undefined) return;
    const voters = votersOf(group);
    const { leader } = surveyOf(statusesIn(group, monitor.last), { isReady: () => true });
    const others = voters
      .filter((other) => other !== node)
      .sort((a, b) => Number(b === leader) - Number(a === leader))
      .slice(0, toleratedOf(voters.length));
    if (others.length === 0 || coreOf(system, session.spec) !== 'majority') return;
    await this.#awaitReady(all);
    if (!this.#isAlive) return;
    for (const other of others) session.recordCrash(other);
    await Promise.all(others.map((other) => session.kill(other)));
    await readBack(this.#stepper, workload);
    const hasServed = await this.#awaitWrite();
    await Promise.all(others.map((other) => session.restart(other)));
    await this.#awaitReady(all);
    if (!hasServed) this.#fail(`no write succeeded with ${node}, but without ${others.join(', ')}`);
  }

  /** The recovery watch cannot decide this, because it expects all nodes to be up. */
  async #awaitWrite(): Promise<boolean> {
    const {
      start,
      dependencies: { workload },
    } = this.#session;
    const stepper = this.#stepper;
    const end = stepper.now + start.limitMs * 1e6;
    while (stepper.now < end && this.#isAlive) {
      const op = await stepper.next();
      if (op?.type === 'ok' && (workload.needsNoClient || isWrite(op, workload))) return true;
      await stepper.sleep(RETRY_MS);
    }
    return false;
  }

  #fail(text: string): void {
    if (this.#isAlive) this.#session.doubts.push({ code: 'no-recovery', text });
    this.#hasFailed = true;
    this.#stepper.isEnded = true;
  }
}
