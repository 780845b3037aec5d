// The definitions of the models, as the oracle has them: what sets one apart from the next, and
// that the table of models says of implications what is true.

import { describe, expect, test } from 'vitest';
import { impliedModels, modelNames } from '../../../../checkers/elle/models.ts';
import type { Json } from '../../../../src/base/json.ts';
import { drawsFrom } from '../../../support/isolation/draws.ts';
import { DEFINITIONS, judgeByDefinition } from '../../../support/isolation/oracle.ts';
import { randomHistory } from '../../../support/isolation/random-history.ts';
import { type ObjectKind, smallHistory } from '../../../support/isolation/small-history.ts';
import { allAtOnce } from './transactions-of.ts';

/** `wx1 ry2`, a letter for what is done, one for the key and one for the value, 0 for none. */
function transaction(text: string): readonly Json[] {
  return text.split(' ').map((each): Json => {
    const value = Number(each[2]);
    return [each[0]!, each[1]!, value === 0 ? null : value];
  });
}

describe('concurrent transactions on registers', () => {
  test.each([
    // What happens, the strongest models that allow it, the weakest that forbid it.
    ['two writers interleave', 'wx1 rx2 wx3|rx1 wx2', '', 'read-uncommitted'],
    ['an intermediate value is seen', 'wx1 wx2|rx1', 'read-uncommitted', 'read-committed'],
    ['information goes in a circle', 'wx1 ry1|wy1 rx1', 'read-uncommitted', 'read-committed'],
    [
      'a transaction vanishes again',
      'wx1 wy1|rx1 ry0',
      'cursor-stability',
      'monotonic-atomic-view monotonic-view monotonic-snapshot-read',
    ],
    [
      'half a transaction is seen, the other half later',
      'wx1 wy1|ry0 rx1',
      'monotonic-atomic-view monotonic-view monotonic-snapshot-read',
      'read-atomic consistent-view',
    ],
    ['an update is lost', 'rx0 wx1|rx0 wx2', 'prefix', 'cursor-stability update-atomic'],
    [
      'the cause of what was seen is missing',
      'wx1|rx1 wy1|ry1 rx0',
      'update-atomic',
      'causal-cerone consistent-view monotonic-view',
    ],
    [
      'two readers see two writes in either order',
      'wx1|wy1|rx1 ry0|rx0 ry1',
      'parallel-snapshot-isolation update-serializable',
      'prefix snapshot-isolation',
    ],
    ['writes are skewed', 'rx0 wy1|ry0 wx1', 'snapshot-isolation', 'update-serializable'],
  ])('%s: %s', (_name, text, allowed, forbidden) => {
    const history = allAtOnce(text.split('|').map((each) => ['ok', transaction(each)] as const));
    const verdicts = judgeByDefinition(smallHistory(history, 'rw-register'));
    const names = (list: string) => list.split(' ').filter(Boolean);
    for (const model of names(allowed)) expect([model, verdicts.get(model)]).toEqual([model, true]);
    for (const model of names(forbidden)) {
      expect([model, verdicts.get(model)]).toEqual([model, false]);
    }
  });
});

describe.each<ObjectKind>(['rw-register', 'list-append'])('random histories of %s', (kind) => {
  const verdicts = Array.from({ length: 800 }, (_, seed) =>
    judgeByDefinition(smallHistory(randomHistory(kind, drawsFrom(seed)), kind)),
  );

  test('satisfy what the table says is implied by what they satisfy', () => {
    const wrong = modelNames.flatMap((model) =>
      [...impliedModels(model)].flatMap((weaker) => {
        if (!(model in DEFINITIONS) || !(weaker in DEFINITIONS)) return [];
        const isWrong = verdicts.some((each) => each.get(model) && !each.get(weaker));
        return isWrong ? [`${model} does not imply ${weaker}`] : [];
      }),
    );
    expect(wrong).toEqual([]);
  });

  test.each(Object.keys(DEFINITIONS))('are valid and invalid for %s', (model) => {
    const valid = verdicts.filter((each) => each.get(model)).length;
    expect(valid).toBeGreaterThan(verdicts.length / 4);
    expect(valid).toBeLessThan(verdicts.length);
  });
});
