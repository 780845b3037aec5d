// The findings for review that concern a service, and not its data: crashes and missing timeouts.

import { responsesOf } from '../../../../checkers/footprints/classes.ts';
import { type Episode, faultOf } from '../../../../checkers/footprints/episodes.ts';
import type { Assessment } from '../../../../checkers/footprints/findings.ts';
import { formatDuration } from '../../../base/duration.ts';
import type { CallPoint } from '../../../faults/vocabulary/point.ts';
import type { Crash } from '../../../results/run.ts';
import { serviceName } from '../calls/fault-classes.ts';
import type { Injection } from '../session.ts';
import { DELAY_MS } from './late-replies.ts';

interface Incident {
  readonly faultId: string | undefined;
  readonly kind: string;
  readonly claim: string;
  readonly expected: string;
  readonly actual: string;
}

export function serviceFindings(
  trials: readonly Episode[],
  crashes: readonly Crash[],
  withoutTimeout: Iterable<Injection> = [],
): Assessment['findings'] {
  const incidents = [...restarts(crashes), ...[...withoutTimeout].map(missingTimeout)];
  return incidents.flatMap((incident) => {
    const trial = trials.find((each) => faultOf(each)?.id === incident.faultId);
    return trial === undefined ? [] : findingOf(trial, incident);
  });
}

/** The recovery checks decide about a service that no restart policy brings back. */
function restarts(crashes: readonly Crash[]): readonly Incident[] {
  return crashes
    .filter(({ restart }) => restart === 'policy')
    .map(({ node, reason, faults }) => ({
      faultId: faults.at(-1),
      kind: `crash:${serviceName(node)}`,
      claim: `${node} crashes and is restarted`,
      expected: `${node} keeps running`,
      actual: reason,
    }));
}

function missingTimeout({ id, point }: Injection): Incident {
  const { from, to, name } = (point as CallPoint).call;
  const delay = formatDuration(DELAY_MS);
  return {
    faultId: id,
    kind: `no-timeout:${serviceName(from)}-to-${serviceName(to)}`,
    claim: `${from} waits for ${to} with no timeout within ${delay}`,
    expected: `${name} times out`,
    actual: `${from} was still waiting after ${delay}`,
  };
}

function findingOf(
  trial: Episode,
  { kind, claim, expected, actual }: Incident,
): Assessment['findings'][number] {
  const { action, begin } = trial;
  const { request = action } = begin;
  const { status, isOk } = responsesOf(trial)[0] ?? {};
  const response = status ? `status ${status}` : isOk ? 'a success' : 'no response';
  const summary = `${request} got ${response}. Expected: ${expected}. Actual: ${actual}.`;
  const damage = { action, request, response, expected: [expected], actual: [actual] };
  return { trial, finding: { kind, fails: false, claim, summary, damage } };
}
