// Failovers and the conditions of faults, from scripted statuses and operations.

import { describe, expect, it } from 'vitest';
import { Leadership } from '../../../src/faults/leadership.ts';
import { Reactions } from '../../../src/faults/reactions.ts';
import type { Statuses } from '../../../src/faults/survey.ts';
import type { OpType } from '../../../src/history/types.ts';
import type { Condition } from '../../../src/runtime/faults.ts';

/** One character for each node: `P` leads, a digit leads in that term, `s` follows, `-` is silent. */
function poll(text: string): Statuses {
  return new Map(
    [...text].map((letter, index) => {
      const node = `n${index + 1}`;
      const details = /\d/.test(letter) ? { term: Number(letter) } : {};
      const status = { role: 'member', leader: letter === 's' ? null : node, details };
      return [node, letter === '-' ? null : status];
    }),
  );
}

it.each([
  ['no leader', 'sss s-s', null],
  ['the first election', 'sss Pss', 0],
  ['a leader that is re-elected', '1ss sss 2ss', 0],
  ['a deposed leader that keeps its claim', 'Pss PPs P-s PPs sPs', 1],
  ['a deposed leader that resumes', 'Pss -Ps PPs sPs', 1],
  ['a failover and a failback', 'Pss sPs Pss', 2],
  ['a leader that returns in a later term', '1ss -2s 3ss', 2],
])('counts the failovers of %s', (_, polls, failovers) => {
  const leadership = new Leadership();
  for (const each of polls.split(' ')) leadership.polled(poll(each));
  expect(leadership.failovers).toBe(failovers);
});

describe('a condition', () => {
  /** The fault is injected after the first poll. A step is a poll or an event such as `ok:write`. */
  function holds(condition: Condition, script: string): boolean {
    const [first = '', ...steps] = script.split(' ');
    const reactions = new Reactions({ write: {}, read: { idempotent: true } });
    reactions.startFrom(poll(first));
    let hasHeld = false;
    reactions.watch(condition).arm(() => {
      hasHeld = true;
    });
    for (const [index, step] of steps.entries()) {
      const [type, f] = step.split(':');
      if (f === undefined) reactions.polled(poll(step));
      else reactions.op({ index, time: index, process: 0, type: type as OpType, f });
    }
    return hasHeld;
  }

  it.each<[Condition, string, boolean]>([
    ['new-leader', 'Pss PPs invoke:write ok:write', true],
    ['new-leader', 'Pss Pss invoke:write ok:write', false],
    ['new-leader', '1ss 2ss invoke:write ok:write', false],
    ['new-leader', 'Pss invoke:write PPs ok:write', false],
    ['new-leader', 'Pss PPs invoke:write info:write', false],
    ['new-leader', 'Pss PPs invoke:read ok:read', false],
    ['new-leader', 'Pss PPs invoke:write Pss ok:write', false],
    ['serving', 'Pss Ps- invoke:write ok:write', true],
    ['serving', 'Pss -ss invoke:write ok:write', false],
    ['serving', 'sss -ss invoke:write ok:write', true],
    ['serving', 'sss --- invoke:write ok:write', false],
  ])('%s after %s: %s', (condition, script, expected) => {
    expect(holds(condition, script)).toBe(expected);
  });
});
