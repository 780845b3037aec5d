// Finds, by trying, the shortest part of a test after which a request repeats its recorded effect.

import { type Call, tablesOf } from './actions/call.ts';
import { type Draft, obstacleOf, STEPS_MAX, sequenceOf } from './actions/draft.ts';
import type { DraftRoute } from './actions/index.ts';
import { earlierWrites, keeping } from './actions/own-test.ts';
import { isUpdate } from './actions/purpose.ts';
import {
  withContrasts,
  withFreshValues,
  withOtherIds,
  withRecordedValues,
  withRivals,
} from './actions/variations.ts';
import { writeAction } from './actions/write-action.ts';
import { flawsOf, Grade, isBetter, type Replay, type Replayer } from './replayer.ts';

/** Enough for each kind of variation, with a short and a long sequence. */
const DRAFTS_MAX = 40;
/** Few tests have more writes before the one that they check. */
const NEAR_WRITES = 5;

export interface Search {
  readonly replayer: Replayer;
  readonly route: DraftRoute;
  /** The recorded writes that may prepare another. */
  readonly writes: readonly Call[];
  isOver(best: Replay): boolean;
  /** Replaces the stack if the replay has broken it, as a new password does. Returns whether it did. */
  repair(replay: Replay): Promise<boolean>;
}

export async function searchAction(
  start: Draft,
  { replayer, route, writes, isOver, repair }: Search,
): Promise<Replay> {
  const keyOf = (draft: Draft): string =>
    JSON.stringify(writeAction(draft, replayer.recording.secrets));
  const tried = new Set<string>();
  const isNew = (draft: Draft): boolean => !obstacleOf(draft) && !tried.has(keyOf(draft));
  const mayContinue = (): boolean => tried.size < DRAFTS_MAX && !isOver(best);
  const onlyReads = ({ grade }: Replay): boolean =>
    route.isRead && grade < Grade.changesRows && !replayer.evidence.unexplained(route);
  let earlier = earlierWrites(start, writes);
  let isHarmful = false;
  const replay = async (draft: Draft, isEnough: (first: Replay) => boolean): Promise<Replay> => {
    tried.add(keyOf(draft));
    const result = await replayer.replay(route, draft, isEnough);
    if (result.grade === Grade.worksOnce && (await repair(result))) isHarmful = true;
    return result;
  };
  let best = await replay(start, onlyReads);
  while (mayContinue() && !onlyReads(best)) {
    const hasWritten = replayer.expectedOf(start.target).length + best.writes.length > 0;
    const drafts = isHarmful
      ? withRecordedValues(best.draft, start.target)
      : alternativesOf(best, earlier, hasWritten);
    const draft = drafts.find(isNew);
    if (draft === undefined) break;
    const result = await replay(draft, (first) => !isBetter(first, best));
    const failed = failedCall(result);
    const isLongest = best.failure === null || draft.kept.length > NEAR_WRITES;
    if (isBetter(result, best)) best = result;
    // Even the longest sequence does not prepare this write, so it belongs to another test.
    else if (isLongest && !sequenceOf(start).includes(failed))
      earlier = earlier.filter((call) => !sequenceOf(draft, [call]).includes(failed));
  }
  for (let size = Math.ceil(best.draft.kept.length / NEAR_WRITES); size > 0; size >>= 1) {
    for (
      let end = best.draft.kept.length;
      end > 0 && best.failure === null && !isOver(best);
      end -= size
    ) {
      const kept = best.draft.kept.filter((_, index) => index < end - size || index >= end);
      const draft = { ...best.draft, kept };
      if (keyOf(draft) === keyOf(best.draft)) best = { ...best, draft };
      if (!isNew(draft)) continue;
      const result = await replay(draft, (first) => isBetter(best, first));
      if (!isBetter(best, result)) best = result;
    }
  }
  return best;
}

/** The cheapest and most likely come first. */
function alternativesOf(
  replay: Replay,
  earlier: readonly Call[],
  hasWritten: boolean,
): readonly Draft[] {
  const { draft, grade, missing, doubtful, unchanged, drained } = replay;
  if (grade === Grade.changesRows && flawsOf(replay) === 0) return [];
  const call = failedCall(replay);
  const longer = (count: number, calls = earlier): Draft => keeping(draft, calls.slice(0, count));
  const [near, whole] = [longer(NEAR_WRITES), longer(STEPS_MAX)];
  if (grade < Grade.repeats) {
    const values = (each: Draft): readonly Draft[] => [
      ...withRivals(each, call),
      ...(grade === Grade.fails
        ? withRecordedValues(each, call)
        : withFreshValues(each, call, true)),
    ];
    return [
      longer(1),
      ...values(draft),
      near,
      whole,
      ...values(near),
      ...withOtherIds(near, call),
      // An earlier replay may have taken a unique value.
      ...withFreshValues(draft, call, false),
      ...values(whole),
    ];
  }
  const lacking = [...unchanged, ...drained];
  const suppliers = earlier.filter((each) =>
    tablesOf(each).some((table) => lacking.includes(table)),
  );
  const isIdle = grade === Grade.repeats;
  const differs = isIdle || missing.length + doubtful.length > 0;
  const mayRepeatValues = isIdle ? hasWritten : unchanged.length > 0 && isUpdate(call);
  return [
    ...(mayRepeatValues ? withContrasts(draft) : []),
    longer(1, suppliers),
    ...(differs || drained.length > 0 ? [longer(NEAR_WRITES, suppliers)] : []),
    ...(differs ? [near, ...withRecordedValues(draft, call).slice(0, isIdle ? undefined : 1)] : []),
    ...(isIdle && hasWritten
      ? [
          ...withFreshValues(draft, call, false),
          ...withRivals(near, call),
          whole,
          ...withOtherIds(near, call),
        ]
      : []),
  ];
}

function failedCall({ draft, failure }: Replay): Call {
  return sequenceOf(draft)[failure?.step ?? -1] ?? draft.target;
}
