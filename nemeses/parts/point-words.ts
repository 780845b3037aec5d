// Describes points and their faults.

import type {
  CallPoint,
  EventEffect,
  FilePoint,
  Point,
  PointEffect,
  PointFault,
} from '../../src/faults/vocabulary/point.ts';
import { CLIENT } from '../../src/runtime/abilities/points.ts';
import { eventFaultText, eventText, subjectText } from '../scenario/words.ts';

/** "`COMMIT` after `INSERT INTO charges`". */
export function stepText(point: Point): string {
  if (point.kind === 'events') return eventText(point);
  if (point.kind === 'files') return fileText(point);
  const previous = point.path.findLast(({ from }) => from === point.call.from);
  const iteration = point.iteration === undefined ? '' : ` (iteration ${point.iteration})`;
  const step = `\`${point.call.name}\`${point.isEmpty ? ' (empty)' : iteration}`;
  return previous === undefined ? step : `${step} after \`${previous.name}\``;
}

function fileText({ operation, file, target, previous, syncs, isEmpty }: FilePoint): string {
  const details = [...(isEmpty ? ['empty'] : []), ...(syncs ? [`commit ${syncs + 1}`] : [])];
  const paths = target === undefined ? file : `${file} to ${target}`;
  const step = `\`${operation} ${paths}\`${details.length > 0 ? ` (${details.join(', ')})` : ''}`;
  return previous === undefined ? step : `${step} after \`${previous}\``;
}

/** "app → db", or the node of a file. */
export function placeText(point: Point): string {
  if (point.kind === 'events') return subjectText(point);
  return point.kind === 'files' ? point.node : `${callerOf(point)} → ${point.call.to}`;
}

function callerOf({ call }: CallPoint): string {
  return call.from === CLIENT ? 'client' : call.from;
}

/** "in the action `order`", "in the first start". */
export function contextText(point: Point): string {
  if (point.kind === 'events') return `scenario ${point.scenario}`;
  if (point.phase === 'start') return 'in the first start';
  if (point.phase === 'restart') return 'in a restart';
  if (point.kind === 'files' && point.isLoaded) return `in ${point.maintenance} under load`;
  if (point.kind === 'files') return point.maintenance ? `in ${point.maintenance}` : 'under load';
  if (point.phase === 'session') return 'on any connection';
  if (point.phase === 'background') return 'in the background';
  return point.action ? `in the action \`${point.action}\`` : 'in any action';
}

export function pointText(point: Point): string {
  return `${stepText(point)} (${placeText(point)}, ${contextText(point)})`;
}

/** A clause that follows "fails if". */
export function faultText({ point, effect }: PointFault): string {
  if (point.kind === 'events') return eventFaultText(point, effect);
  const step = stepText(point);
  const node = point.kind === 'files' ? point.node : callerOf(point);
  const callee = point.kind === 'calls' && point.call.to;
  const clauses: Partial<Record<PointEffect, string>> = {
    'lost-request': `${step} is lost`,
    'lost-reply': `the reply to ${step} is lost`,
    error: `${step} returns an error`,
    hold: `${step} is held while another action runs`,
    'clean-close': `the connection is closed before the reply to ${step}`,
    'late-reply': `the reply to ${step} is late`,
    'early-retry': `${step} is held while the client retries its request`,
    'error-500': `${step} takes effect but returns 500`,
    'error-504': `${step} takes effect but returns 504`,
    'partial-reply': `a pipeline gets its replies only up to ${step}`,
    'idle-drop': `idle connections are dropped during ${step}`,
    'repeated-loss': `${step} is lost many times`,
    'repeated-error': `${step} returns an error many times`,
    outage: `a long outage begins at ${step}`,
    'read-only': `the open connections turn read-only at ${step}`,
    kill: `${node} is killed ${point.kind === 'files' ? 'before' : 'on completing'} ${step}`,
    'callee-kill': `${callee} is killed after its reply to ${step}`,
    'callee-power': `${callee} loses power after its reply to ${step}`,
    'late-request': `${step} arrives after its caller has given up`,
    'slow-long': `${step} succeeds after a long delay`,
    'slow-medium': `${step} succeeds after a medium delay`,
    'slow-short': `${step} succeeds after a short delay`,
    'power-lost': `${node} loses power and all unsynced data before ${step}`,
    'power-torn': `${node} loses power and tears unsynced data before ${step}`,
    'sync-error': `${step} returns EIO`,
  } satisfies Record<Exclude<PointEffect, EventEffect>, string>;
  return `${clauses[effect]} (${placeText(point)}, ${contextText(point)})`;
}
