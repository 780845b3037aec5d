// Divides the flaws of the store among the nightly test files.

import { type Flaw, flaws, remainingCells } from './matrix.ts';

const TOPICS = {
  elections: ['split-brain', 'stale-candidate-wins', 'failed-assertion'],
  logs: ['early-acknowledgement', 'volatile-log', 'keeps-divergent-suffix'],
  replicas: ['wedged-after-restart', 'stops-applying', 'empty-after-pause'],
} satisfies Record<string, Flaw[]>;

/** `other` has every flaw that is not listed above, so a new flaw is always tested. */
type Topic = keyof typeof TOPICS | 'other';

export function flawsOf(topic: Topic): Flaw[] {
  const listed: Flaw[] = Object.values(TOPICS).flat();
  return topic === 'other' ? flaws.filter((flaw) => !listed.includes(flaw)) : TOPICS[topic];
}

export function remainingCellsOf(topic: Topic, client: 'mapping' | 'functions') {
  return remainingCells(client).filter(([flaw]) => flawsOf(topic).includes(flaw));
}
