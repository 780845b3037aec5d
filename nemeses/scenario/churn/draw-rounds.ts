// Generates the rounds of churn from a seed. It knows no protocol and no bug.

import type { Random } from '../../../src/base/random.ts';
import type { ChurnRound, RoundAbsence, RoundCrash } from '../../../src/faults/vocabulary/churn.ts';
import type { StepFault } from '../../../src/faults/vocabulary/scenario.ts';
import { pickWeighted, type Weighted } from '../../parts/weights.ts';
import { stepFaultRecords } from '../step-faults.ts';

/** What a cluster tolerates and promises. */
export interface ChurnScope {
  readonly faults: readonly StepFault[];
  /** The custom nemesis that transfers the leadership, if the config declares one. */
  readonly transfer?: string | undefined;
  /** Whether the cluster recovers by itself from faults that overlap. Otherwise it gets one at a time. */
  readonly mayOverlap: boolean;
  /** Whether elections give the rounds their pace. */
  readonly hasElections: boolean;
  /** Whether a majority may be expected to serve. */
  readonly checksProgress: boolean;
}

/** Most faults let the election begin soon. A leader that can still send may keep its role. */
const ABSENCES: readonly Weighted<RoundAbsence['inject']>[] = [
  [6, 'isolate'],
  [3, 'pause'],
  [3, 'kill'],
  [2, 'crash-in-sync'],
  [2, 'cut-inbound'],
  [1, 'cut-outbound'],
  [1, 'power'],
  [1, 'stop'],
  [1, 'lose-packets'],
];
const FATES = ['lost', 'kept', 'torn', 'torn'] as const;
/** A vote takes up to six syncs in hashicorp/raft, and an append two. */
const SYNCS = { follower: [1, 2, 3, 4, 5, 6], voter: [1, 1, 1, 2, 3, 3, 4] };
/** All lengths are in failovers. Slow syncs must still let an election succeed, and a stall need not. */
const LENGTHS = {
  slowSyncs: [0.005, 0.015, 0.025, 0.04],
  stall: [0.2, 0.6, 1.2],
  term: [0.03, 0.1, 0.2],
  /** Without an election to wait for, some faults must outlast the peers' timeouts. */
  absence: [0.05, 0.2, 0.5, 1.5],
};
/** As in the scenario `follower-behind`, this many writes let a short log be compacted. */
const LAG_WRITES = 60;

/** These are performed however slow the cluster is. The last of them checks its progress. */
export const ROUNDS_MIN = 3;

export function drawRounds(random: Random, count: number, scope: ChurnScope): ChurnRound[] {
  const draw = new RoundDraw(random, scope);
  const rounds: ChurnRound[] = [];
  while (rounds.length < count) {
    if (scope.checksProgress && rounds.length === ROUNDS_MIN - 1) rounds.push(draw.lasting());
    else rounds.push(scope.mayOverlap ? draw.overlapping(rounds.at(-1)) : draw.single());
  }
  return rounds.map(withoutStalledPause);
}

/** Docker cannot pause a container while one of its threads waits for a stalled sync. */
function withoutStalledPause(round: ChurnRound): ChurnRound {
  const { stall, ...others } = round;
  return stall?.on === 'leaving' && round.leave?.inject === 'pause' ? others : round;
}

/** Whether these faults suffice for churn. */
export function canChurn(faults: readonly StepFault[]): boolean {
  return ABSENCES.some(([, name]) => faults.includes(name));
}

class RoundDraw {
  readonly #random: Random;
  readonly #scope: ChurnScope;

  constructor(random: Random, scope: ChurnScope) {
    this.#random = random;
    this.#scope = scope;
  }

  /** One fault of a minority, in a cluster that has recovered. */
  single(): ChurnRound {
    const random = this.#random;
    const opening = {
      turn: random.int(1_000),
      after: random.chance(1, 8) ? 'idle' : 'recovery',
    } as const;
    const crash = this.#crash(SYNCS.follower);
    if (crash && random.chance(1, 3)) return { ...opening, followerCrashes: [crash] };
    if (this.#scope.checksProgress && random.chance(1, 4)) return this.lasting();
    return {
      ...opening,
      ...(random.chance(1, 4) && this.#stall('leaving')),
      leave: this.#absence(),
      hold: random.pick(LENGTHS.absence),
    };
  }

  overlapping(previous: ChurnRound | undefined): ChurnRound {
    const random = this.#random;
    const { transfer, checksProgress } = this.#scope;
    const turn = random.int(1_000);
    // The previous term has only just begun, so this round interrupts its first syncs.
    const isPrompt = previous !== undefined && (previous.hold ?? previous.writes) === undefined;
    // The nodes that have missed many writes must complete the next majority.
    if (checksProgress && !isPrompt && random.chance(previous?.writes ? 3 : 1, 6))
      return this.lasting();
    const voterCrash = (isPrompt || random.chance(2, 5)) && this.#crash(SYNCS.voter);
    return {
      turn,
      ...(!isPrompt && this.#opening()),
      ...(!isPrompt && random.chance(3, 10) && this.#stall(random.pick(['leaving', 'staying']))),
      ...(!isPrompt && transfer !== undefined && random.chance(1, 5) && { transfer }),
      ...(voterCrash && { voterCrash }),
      leave: this.#absence(),
      ...(this.#has('stall-disk') &&
        random.chance(3, 5) && { slowSyncs: random.pick(LENGTHS.slowSyncs) }),
      ...(this.#has('lose-packets') && random.chance(1, 10) && { lossy: true }),
      ...this.#length(),
    };
  }

  /** Half of the terms that serve do so on a whole cluster, whose followers crash. */
  #opening(): ChurnRound {
    const random = this.#random;
    if (random.chance(1, 2)) return {};
    if (random.chance(1, 10)) return { after: 'idle' };
    const crashes = Array.from(
      { length: random.int(4) },
      () => this.#crash(SYNCS.follower) ?? [],
    ).flat();
    return { after: 'healing', ...(crashes.length > 0 && { followerCrashes: crashes }) };
  }

  /** Half of the terms end in their first syncs. */
  #length(): ChurnRound {
    const random = this.#random;
    if (random.chance(1, 10)) return { writes: LAG_WRITES };
    if (!this.#scope.hasElections) return { hold: random.pick(LENGTHS.absence) };
    return random.chance(1, 2) ? {} : { hold: random.pick(LENGTHS.term) };
  }

  /** A minority stays faulty for longer than any election, and nothing else disturbs the others. */
  lasting(): ChurnRound {
    const random = this.#random;
    const { mayOverlap, hasElections } = this.#scope;
    // If a quorum is a majority of the last view, as in Galera, a node counts only once it has rejoined.
    const opening = {
      turn: random.int(1_000),
      ...(!(mayOverlap && hasElections) && { after: 'recovery' as const }),
    };
    const kinds = ['isolate', 'cut-inbound', 'cut-outbound', 'pause', 'kill'] as const;
    const possible = kinds.filter((name) => this.#has(name));
    if (possible.length === 0) return { ...opening, leave: this.#absence(), hold: 1.5 };
    const on = random.pick(['leader-side', 'leader-side', 'minority'] as const);
    return { ...opening, leave: { inject: random.pick(possible), on }, hold: 1.5, progress: true };
  }

  #absence(): RoundAbsence {
    const random = this.#random;
    const inject = pickWeighted(
      random,
      ABSENCES.filter(([, name]) => this.#has(name)),
    );
    const { stops, awaitsCrash } = stepFaultRecords[inject];
    return {
      inject,
      on: random.chance(1, 8) ? 'minority' : 'leader-side',
      ...(awaitsCrash && { sync: random.pick(SYNCS.voter), unsynced: random.pick(FATES) }),
      ...(stops && random.chance(1, 3) && { returns: true }),
    };
  }

  #stall(on: 'leaving' | 'staying'): ChurnRound {
    return this.#has('stall-disk')
      ? { stall: { on, failovers: this.#random.pick(LENGTHS.stall) } }
      : {};
  }

  /** The hardest crash that is possible. */
  #crash(syncs: readonly number[]): RoundCrash | undefined {
    const random = this.#random;
    if (this.#has('crash-in-sync'))
      return { inject: 'crash-in-sync', sync: random.pick(syncs), unsynced: random.pick(FATES) };
    const inject = (['power', 'kill'] as const).find((name) => this.#has(name));
    return inject && { inject };
  }

  #has(fault: StepFault): boolean {
    return this.#scope.faults.includes(fault);
  }
}
