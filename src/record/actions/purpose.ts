// Infers the purpose of a call from its route and fields.

import { type Call, type Slot, segmentsOf } from './call.ts';
import { CSRF_KEY, isPassword, isSecret, kebab, NAME_KEY, USER_KEY } from './words.ts';

const LOGIN = /(^|-)((log|sign)-?[io]n|sessions?|tokens?|auth|authenticate|jwt)(-|$)/;
const REGISTRATION =
  /regist|sign-?up|^(users|accounts|customers|admins)$|(create|add|new)-(user|account)$|(user|account)s?-(create|add|new)$/;
const MEMBERSHIP = /\/(group|team|role|channel|room)s?\/[^/]+\/users(\/[^/]+)?\/?$/;
const LOGOUT = /(log|sign)-?out/;

/** The operation, or the last fixed segment. A bare verb follows its noun: `users-delete`. */
export function topicOf(call: Call): string {
  if (call.operation !== '') return kebab(call.operation);
  const words = segmentsOf(call).flatMap(({ isParameter, text }) => (isParameter ? [] : text));
  const isVerb = /^(create|add|new|update|edit|delete|remove)$/.test(words.at(-1) ?? '');
  const followsCredential =
    /^(password|token|session|api-?key)s?$/.test(kebab(words.at(-2) ?? '')) &&
    segmentsOf(call).at(-1)?.key !== '';
  return kebab(words.slice(isVerb || followsCredential ? -2 : -1).join('-'));
}

export function isLogin(call: Call): boolean {
  return (
    call.verb === 'POST' &&
    LOGIN.test(topicOf(call)) &&
    fieldsOf(call).some((slot) => isPassword(slot) || USER_KEY.test(slot.key))
  );
}

export function isRegistration(call: Call): boolean {
  const last = segmentsOf(call).at(-1);
  const isCreation = last?.isParameter
    ? last.origin?.call === call && call.exchange.status === 201
    : call.verb === 'POST';
  if (!isCreation || isMembership(call)) return false;
  const topic = topicOf(call);
  const isNew = !call.slots.some(authenticates) || call.exchange.status === 201;
  return REGISTRATION.test(topic) || (isNew && /^(user|account)$/.test(topic));
}

/** `DELETE /groups/7/users` changes a group, and leaves the accounts as they are. */
export function isMembership(call: Call): boolean {
  return MEMBERSHIP.test(call.path) && !fieldsOf(call).some(isPassword);
}

export function isDeletion(call: Call): boolean {
  return call.verb === 'DELETE' || /(^|-)(delete|remove|destroy)(-|$)/.test(topicOf(call));
}

export function isUpdate(call: Call): boolean {
  return /^P(UT|ATCH)$/.test(call.verb) || /(^|-)(update|edit|rename)(-|$)/.test(topicOf(call));
}

/** The values of the body and the query. */
function fieldsOf(call: Call): readonly Slot[] {
  return call.slots.filter(({ place }) => place === 'body' || place === 'query');
}

/** Whether the slot identifies the sender. */
export function authenticates(slot: Slot): boolean {
  if (slot.place === 'basic') return true;
  return (
    slot.place !== 'body' && slot.place !== 'path' && isSecret(slot) && !CSRF_KEY.test(slot.key)
  );
}

export function endsSession(call: Call): boolean {
  return LOGOUT.test(topicOf(call)) || (isDeletion(call) && /session/.test(topicOf(call)));
}

/** The field that names the user in a login. */
export function userOf(call: Call): Slot | undefined {
  return fieldsOf(call).find(({ key }) => USER_KEY.test(key) || NAME_KEY.test(key));
}
