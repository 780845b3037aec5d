// Decides from its replay whether a route is swept, only reads, or stays untested.

import { clip } from '../base/text.ts';
import { SHOWN_LENGTH } from '../clients/http/responses.ts';
import { type Call, writesOf } from './actions/call.ts';
import type { DraftRoute } from './actions/index.ts';
import { endsSession, isLogin } from './actions/purpose.ts';
import { nearbyWritesOf } from './actions/writing-reads.ts';
import type { SeenWrite } from './exchange.ts';
import { Grade, type Replay, type Replayer } from './replayer.ts';
import type { Failure } from './try-action.ts';

export type Role =
  | { readonly kind: 'swept'; readonly replay: Replay }
  | { readonly kind: 'untested'; readonly reason: string }
  /** `aside` has the writes that get no fault, such as that of a session in a cache. */
  | { readonly kind: 'read'; readonly aside: readonly SeenWrite[] };

/** Instead of a replay, it takes the reason why there is none. */
export function roleOf(route: DraftRoute, replay: Replay | string, replayer: Replayer): Role {
  const isTried = typeof replay !== 'string';
  if (isTried && replay.grade === Grade.changesRows) return { kind: 'swept', replay };
  const reason = isTried ? reasonOf(replay) : replay;
  if (route.isRead) {
    const write = replayer.evidence.unexplained(route);
    return write
      ? { kind: 'untested', reason: `\`${write.name}\` ran during it, but ${reason}` }
      : { kind: 'read', aside: [] };
  }
  if (!isTried || replay.failure !== null) return { kind: 'untested', reason };
  const role = roleOfPost(route, replay, replayer);
  if (role !== undefined) return role;
  // The sweep assesses any other write that changes no row, but it cannot know what the tests wrote.
  const isLost = ({ name, isOutside }: SeenWrite): boolean =>
    !isOutside && !replay.writes.some((each) => each.name === name);
  const lost =
    route.calls.flatMap((call) => replayer.expectedOf(call)).find(isLost) ??
    replayer.evidence.unexplained(route, replay.doubtful.filter(isLost));
  return lost
    ? { kind: 'untested', reason: `\`${lost.name}\` ran during it, but ${reason}` }
    : { kind: 'swept', replay };
}

/** The recorded writes that the action lacks. Other requests of its route may take other branches. */
export function unsweptWrites(
  route: DraftRoute,
  replay: Replay,
  replayer: Replayer,
): readonly SeenWrite[] {
  const { evidence, stack } = replayer;
  const recorded = [
    ...route.calls.flatMap((call) => replayer.expectedOf(call)),
    ...nearbyWritesOf(route).filter((write) => !write.isLate && !evidence.isOfOther(route, write)),
  ];
  // The name of an outside write may contain a key, so each request could add another.
  const kindOf = ({ isOutside, to, name }: SeenWrite): string => (isOutside ? to : name);
  const lacking = new Map(recorded.map((write) => [kindOf(write), write]));
  for (const write of replay.writes) lacking.delete(kindOf(write));
  return [...replay.missing, ...lacking.values()].filter(({ key }) => !stack.detached.has(key));
}

export function failureText({ text, response }: Failure): string {
  return response ? `${text}: ${clip(response, SHOWN_LENGTH)}` : text;
}

function reasonOf({ grade, failure }: Replay): string {
  if (failure === null) return 'its replays change no row';
  return `it cannot be ${grade === Grade.fails ? 'replayed' : 'repeated'} (${failureText(failure)})`;
}

function roleOfPost(
  route: DraftRoute,
  { draft: { target }, writes }: Replay,
  replayer: Replayer,
): Role | undefined {
  const { evidence, recording } = replayer;
  const isSession = isLogin(target) || endsSession(target);
  // Status 202 announces work, which may begin much later.
  const isDeferred = route.calls.some(({ exchange }) => exchange.status === 202);
  if (!isSession && (target.verb !== 'POST' || isDeferred)) return undefined;
  const own = [...writes, ...route.calls.flatMap((call) => replayer.expectedOf(call))];
  const nearby = nearbyWritesOf(route);
  // Reads and logins also count requests, and renew sessions.
  const isPassive = (call: Call): boolean => !call.isWrite || isLogin(call);
  const outside = recording.calls
    .filter(isPassive)
    .flatMap(writesOf)
    .filter((each) => each.isOutside && each.isSole);
  const usual = new Set([...recording.bookkeeping, ...outside].map(({ key }) => key));
  // A login that repeats its statements without changing a row only advances timestamps.
  const isAside = ({ key, isOutside }: SeenWrite): boolean =>
    usual.has(key) || (isSession && (isOutside || writes.some((each) => each.key === key)));
  const data = own.filter((write) => !isAside(write));
  if (data.some(({ isOutside }) => !isOutside) || evidence.unexplained(route, nearby))
    return undefined;
  const [write] = data;
  if (write === undefined)
    return {
      kind: 'read',
      aside: [...own, ...nearby.filter((each) => !evidence.isAttributed(each))],
    };
  return {
    kind: 'untested',
    reason: `it changes no row, and Ordeal cannot observe the effect of \`${write.name}\` on ${write.to}`,
  };
}
