// Remembers the values of responses, and selects the most likely origin of a request's value.

import { type Call, type Issued, type Slot, segmentsOf, tablesOf } from './call.ts';
import { issued } from './issued.ts';
import { isLogin, isRegistration, topicOf } from './purpose.ts';
import {
  decode,
  ID_KEY,
  isRandom,
  isSecret,
  isSecretKey,
  isSmall,
  kebab,
  nounOf,
  nounsOf,
  VERSION_KEY,
} from './words.ts';

/** For each value, this many creations and this many other mentions are kept. */
const ORIGINS_MAX = 20;
/** These fields hold an id, although their names do not say so. */
const ROLE_KEY = /^(from|to|source|target|sender|recipient|owner|parent|params)$/;

export class IssuedIndex {
  readonly #created = new Map<string, Issued[]>();
  readonly #mentioned = new Map<string, Issued[]>();
  readonly #cookies = new Map<string, Issued>();
  readonly #tableNouns: ReadonlySet<string>;

  /** `tables` are those that the application used. */
  constructor(tables: Iterable<string>) {
    this.#tableNouns = new Set([...tables].map((table) => nounOf(kebab(table))));
  }

  add(value: Issued): void {
    const { call, text, key, nouns, selector } = value;
    // The payment 1 in the response to `order(id: 1)` is not that order.
    const isOfTopic = (): boolean => nouns.some((noun) => nounsOf(topicOf(call)).includes(noun));
    const isEcho = call.slots.some(
      (slot) =>
        slot.text === text &&
        (!isSmall(text) || nouns.includes(nounOf(slot.key)) || (slot.key === key && isOfTopic())),
    );
    const index = value.isCreated ? this.#created : this.#mentioned;
    const known = index.get(text) ?? [];
    // The first source of a token has the shortest chain.
    if (isEcho || (isSecretKey(key) && known.length > 0)) return;
    const equal = known.find((each) => each.call === call && each.nouns[0] === nouns[0]);
    if (equal !== undefined) {
      if (equal.key !== key) equal.rival = value;
      return;
    }
    // A list that shows new items last has grown when the action is repeated.
    if (typeof selector === 'string' && /\[\d+\]/.test(selector))
      value.rival = { ...value, selector: selector.replace(/\[\d+\]/, '[-1]') };
    index.set(text, [...known.slice(1 - ORIGINS_MAX), value]);
  }

  /** A cookie stems from the start of its session or from the login, however often it is renewed. */
  addCookies(call: Call): void {
    const sent = call.slots.filter(({ place }) => place === 'cookie');
    const logsIn =
      isLogin(call) || (isRegistration(call) && !sent.some(({ origin }) => origin?.call.isWrite));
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

  /** Sets the slot's `sources`. Returns the first, unless it probably matches by coincidence. */
  find(slot: Slot, call: Call): Issued | undefined {
    const { text, key, place } = slot;
    const cookie = isSecret(slot) ? this.#cookies.get(decode(text)) : undefined;
    if (cookie !== undefined) return cookie;
    const all = [...(this.#mentioned.get(text) ?? []), ...(this.#created.get(text) ?? [])];
    if (all.length === 0) return undefined;
    const noun = nounOf(key);
    const nouns = noun ? [noun] : [nounOf(slot.parent ?? ''), ...nounsOf(topicOf(call))];
    const best = (values: readonly Issued[]): Issued | undefined => {
      slot.sources = ranked(values, call, isSmall(text) ? nouns.at(-1) : undefined);
      return slot.sources[0];
    };
    if (isRandom(text) || (isSecret(slot) && !isSmall(text))) return best(all);
    const isOfTable = (value: Issued): boolean =>
      value.isCreated && nounOf(kebab(tablesOf(value.call)[0] ?? '')) === noun;
    const matching = all.filter((value) =>
      key === 'if-match'
        ? VERSION_KEY.test(value.key)
        : value.nouns.some((each) => nouns.includes(each)),
    );
    if (matching.length > 0) return best(matching);
    const isId = place === 'path' ? slot.isParameter : ID_KEY.test(key) || ROLE_KEY.test(key);
    if (!isSmall(text))
      return isId || /\d.*[a-z]|[a-z].*\d|\d{9}/i.test(text) ? best(all) : undefined;
    if (isId && noun !== '' && all.some(isOfTable)) return best(all.filter(isOfTable));
    const guess = best(all.filter((each) => each.isCreated || each.selector === '$.id'));
    // With a table `products`, `productId: 1` is a seeded product, and not the user who got that id.
    const isSeeded =
      guess?.isCreated &&
      this.#tableNouns.has(noun) &&
      !tablesOf(guess.call).some((table) => nounOf(kebab(table)) === noun);
    return isId && !isSeeded ? guess : undefined;
  }
}

/** Each criterion outweighs all later ones. Among equals, the latest response comes first. */
function ranked(
  values: readonly Issued[],
  user: Call,
  noun: string | undefined,
): readonly Issued[] {
  const isOtherParent = ({ key, text, isParameter }: Slot): boolean =>
    isParameter === true && segmentsOf(user).some((own) => own.key === key && own.text !== text);
  const used = user.slots.flatMap(({ origin }) => origin?.call ?? []);
  const tables = tablesOf(user);
  const scored = values.map((value) => {
    const { call, isCreated, nouns } = value;
    const criteria = [
      !segmentsOf(call).some(isOtherParent),
      nouns.at(-1) === noun,
      isCreated,
      tables.includes(tablesOf(call)[0] ?? ''),
      used.includes(call) || call.slots.some(({ origin }) => origin && used.includes(origin.call)),
    ];
    return { value, score: criteria.reduce((sum, holds) => 2 * sum + Number(holds), 0) };
  });
  return scored
    .sort((a, b) => a.score - b.score)
    .map(({ value }) => value)
    .reverse();
}
