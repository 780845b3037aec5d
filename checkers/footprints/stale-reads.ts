// Finds the reads that keep showing a value from before a successful request.

import { type Episode, latestChanges, type Model, responsesIn } from './episodes.ts';
import { compare } from './facts.ts';

export function staleReads(trial: Episode, model: Model): readonly string[] {
  const isSuccess = responsesIn(trial).some(({ isOk, status }) => isOk && status !== 202);
  const { isNothing, missing } = compare(model.once, latestChanges(trial)?.facts ?? {});
  const sentAt = trial.readings.findLastIndex(({ responses = [] }) => responses.length > 0);
  const later = trial.readings.slice(sentAt).flatMap(({ changed }) => (changed ? [changed] : []));
  if (!isSuccess || isNothing || later.length === 0) return [];
  const usual = usualChanges(trial, model);
  const isOld = (read: string, field: string): boolean =>
    read in (later.at(-1) ?? {}) && later.every((each) => !each[read]?.includes(field));
  const stale = usual.filter(([read, fields]) => fields.some((field) => isOld(read, field)));
  // A missing optional row explains an old field, but not a request that no read shows at all.
  const isInvisible = usual.every(([read, fields]) => fields.every((field) => isOld(read, field)));
  // Without a cache that could be stale, the reads show only the missing rows.
  const mayHaveCache = new Set(trial.begin.writes?.map(({ to }) => to)).size > 1;
  return missing.length === 0 || (isInvisible && mayHaveCache) ? stale.map(([read]) => read) : [];
}

/**
 * The fields of each read that every request without a fault has changed, up to the first one after
 * the trial. Later ones do not count, because a read may stop changing, as a full page of a list does.
 */
function usualChanges(trial: Episode, { views }: Model): readonly [string, readonly string[]][] {
  const next = views.findIndex(({ index }) => index > (trial.ops[0] as number));
  const known = (next < 0 ? views : views.slice(0, next + 1)).map(({ changed }) => changed);
  return Object.entries(known[0] ?? {}).map(([read, fields]) => [
    read,
    fields.filter((field) => known.every((each) => each[read]?.includes(field) ?? true)),
  ]);
}
