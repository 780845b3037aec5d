// Rejects chains that steps cannot send, or that would break the other actions.

import { type Account, type Call, type Slot, segmentsOf } from './call.ts';
import {
  authenticates,
  changesLogin,
  endsSession,
  isDeletion,
  isLogin,
  isRegistration,
  userOf,
} from './purpose.ts';
import { requestOf } from './routes.ts';
import { STEPS_MAX } from './slices.ts';

export function obstacleOf(chain: readonly Call[]): string | undefined {
  if (chain.length > STEPS_MAX) return `it needs more than ${STEPS_MAX} requests`;
  for (const call of chain.toReversed()) {
    const reason = call.obstacle ?? damageOf(call, chain);
    if (reason === undefined) continue;
    return call === chain.at(-1) ? reason : `it needs ${requestOf(call)}, but ${reason}`;
  }
  return undefined;
}

function damageOf(call: Call, chain: readonly Call[]): string | undefined {
  const subject = call.slots.findLast(({ isParameter, key, place }) =>
    place === 'path' ? isParameter && !/^password/.test(key) : /^((user|account)-)?id$/.test(key),
  );
  const isLiteral = subject?.origin !== undefined && !chain.includes(subject.origin.call);
  if (changesLogin(call) && (isLiteral || !isOwnAccount(call, subject)))
    return 'it changes the login of an account that the tests did not create, or deletes that account';
  const credentials = call.slots.filter(authenticates);
  const isShared = credentials.length > 0 && credentials.every(({ origin }) => !origin);
  if (endsSession(call) && isShared && !subject?.origin?.call.isWrite)
    return 'it revokes a credential that the tests did not create';
  if (
    isDeletion(call) &&
    !endsSession(call) &&
    segmentsOf(call).at(-1)?.isParameter &&
    !isOwnData(call, chain)
  )
    return 'it deletes data that the tests did not create';
  return undefined;
}

function isOwnAccount(call: Call, subject: Slot | undefined): boolean {
  if (subject === undefined) {
    const named = userOf(call)?.origin?.call;
    return isCreated(call.account) || (named !== undefined && isRegistration(named));
  }
  const { origin } = subject;
  if (origin === undefined || origin.call === call) return false;
  if (origin.kind !== 'issued') return true;
  if (origin.isCreated && !origin.isGuess && !isLogin(origin.call)) return true;
  // The id comes from a request such as `GET /me`, and not from a list.
  return (
    isCreated(origin.call.grants) && /^\$(\.data)?(\.user)?\.id$/.test(String(origin.selector))
  );
}

function isCreated(account: Account): boolean {
  return typeof account !== 'string' && account.isWrite;
}

function isOwnData(call: Call, chain: readonly Call[]): boolean {
  const writes = chain.filter((each) => each.index < call.index && each.isWrite && !isLogin(each));
  const isTraced = segmentsOf(call).some(({ origin }) => origin && chain.includes(origin.call));
  return writes.some((each) => isTraced || each.path === call.path || each === call.account);
}
