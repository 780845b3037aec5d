// Recognises a POST that only reads, such as a search or a login that returns a JWT.

import { readingsOf } from '../../../../checkers/footprints/episodes.ts';
import type { Sampler, Variant } from './sampler.ts';

/** A write that follows the response within this time is noticed. Each such POST costs this wait. */
const LATE_WRITE_MS = 1_000;

/**
 * Sends one more request. A page or redirect may be that of a login or a refused form, and a 202 or
 * an empty response returns no data, so only JSON with status 200 or 201 counts. A job's write counts
 * against it, because the request may have started that job.
 */
export async function onlyReads(sampler: Sampler, variant: Variant): Promise<boolean> {
  const { stepper, watch } = sampler;
  const request = sampler.writesOf(variant)?.length === 0 ? await sampler.begin(variant) : null;
  if (request === null) return false;
  const writes = watch.writeCount;
  await sampler.sendFirst(request);
  await sampler.read(request, { stage: 'first' });
  const episode = sampler.episodeOf(request);
  const [response] = readingsOf(episode, 'first')[0]?.responses ?? [];
  if (!episode.begin.request?.startsWith('POST ') || !response?.isOk) return false;
  if (response.format !== 'json' || ![200, 201].includes(response.status ?? 0)) return false;
  const hasWritten = await stepper.until(() => watch.writeCount > writes, LATE_WRITE_MS);
  return !hasWritten && !stepper.isOver;
}
