// Remembers the values of responses, and selects the most likely origin of a request's value.

import { type Call, type Issued, type Slot, segmentsOf } from './call.ts';
import { issued } from './issued.ts';
import { isLogin, isRegistration, topicOf } from './purpose.ts';
import {
  decode,
  ID_KEY,
  isRandom,
  isSecret,
  isSecretKey,
  isSmall,
  nounOf,
  VERSION_KEY,
} from './words.ts';

/** For each value, this many creations and this many other mentions are kept. */
const ORIGINS_MAX = 20;

export class IssuedIndex {
  readonly #created = new Map<string, Issued[]>();
  readonly #mentioned = new Map<string, Issued[]>();
  readonly #cookies = new Map<string, Issued>();

  add(value: Issued): void {
    const { call, text, key, nouns } = value;
    const isEcho = call.slots.some(
      (slot) =>
        slot.text === text &&
        (!isSmall(text) || nouns.includes(nounOf(slot.key)) || slot.key === key),
    );
    const index = value.isCreated ? this.#created : this.#mentioned;
    const known = index.get(text) ?? [];
    // The first source of a token has the shortest chain.
    if (isEcho || (isSecretKey(key) && known.length > 0)) return;
    if (known.some((each) => each.call === call && each.nouns[0] === nouns[0])) return;
    index.set(text, [...known.slice(1 - ORIGINS_MAX), value]);
  }

  /** A cookie stems from the start of its session or from the login, however often it is renewed. */
  addCookies(call: Call): void {
    const sent = call.slots.filter(({ place }) => place === 'cookie');
    const logsIn = isLogin(call) || (isRegistration(call) && call.grants === call);
    for (const { origin, text } of isLogin(call) ? sent : []) {
      if (origin?.kind === 'issued') this.#cookies.set(decode(text), { ...origin, call });
    }
    for (const line of call.exchange.responseHeaders['set-cookie'] ?? []) {
      const [, cookie = '', text = ''] = /^([^=]*)=([^;]*)/.exec(line) ?? [];
      const value = issued(call, cookie, decode(text), { cookie });
      const previous = sent.find(({ key }) => key === value.key)?.origin?.call;
      this.#cookies.set(value.text, { ...value, call: logsIn ? call : (previous ?? call) });
    }
  }

  find(slot: Slot, call: Call): Issued | undefined {
    const { text } = slot;
    const cookie = isSecret(slot) ? this.#cookies.get(decode(text)) : undefined;
    if (cookie !== undefined) return cookie;
    const all = [...(this.#mentioned.get(text) ?? []), ...(this.#created.get(text) ?? [])];
    if (all.length === 0) return undefined;
    if (isRandom(text) || (isSecret(slot) && !isSmall(text))) return best(all, call);
    const noun = nounOf(slot.key);
    const nouns = noun ? [noun] : [slot.parent ?? '', ...topicOf(call).split('-')].map(nounOf);
    const matching = all.filter((value) =>
      slot.key === 'if-match'
        ? VERSION_KEY.test(value.key)
        : value.nouns.some((each) => nouns.includes(each)),
    );
    if (matching.length > 0) return best(matching, call);
    const isId =
      slot.place === 'path' ? slot.isParameter : ID_KEY.test(slot.key) || slot.key === 'params';
    if (!isSmall(text))
      return isId || /\d.*[a-z]|[a-z].*\d|\d{9}/i.test(text) ? best(all, call) : undefined;
    const guess = isId
      ? best(
          all.filter((each) => each.isCreated || each.selector === '$.id'),
          call,
        )
      : undefined;
    return guess && { ...guess, isGuess: true };
  }
}

/** Prefers the same parent resource, then a creation, the same sender, and the latest response. */
function best(values: readonly Issued[], user: Call): Issued | undefined {
  const isOtherParent = ({ key, text, isParameter }: Slot): boolean =>
    isParameter === true && segmentsOf(user).some((own) => own.key === key && own.text !== text);
  const ranked = values.map((value) => {
    const { call, isCreated } = value;
    const inScope = !segmentsOf(call).some(isOtherParent);
    return {
      value,
      score: 4 * Number(inScope) + 2 * Number(isCreated) + Number(call.grants === user.account),
    };
  });
  return ranked.sort((a, b) => a.score - b.score).at(-1)?.value;
}
