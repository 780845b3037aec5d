// Traces each value of each request to the call that issued or chose it.

import { append, type Call, type Chosen, type Slot, segmentsOf, writesOf } from './call.ts';
import { findInText, issuedBy } from './issued.ts';
import { IssuedIndex } from './issued-index.ts';
import { hasSibling, namingCalls } from './named-paths.ts';
import {
  authenticates,
  isDeletion,
  isLogin,
  isMembership,
  isRegistration,
  topicOf,
  userOf,
} from './purpose.ts';
import {
  DOMAIN,
  EMAIL,
  ID_KEY,
  isPassword,
  isRandom,
  isSecret,
  isSecretKey,
  isSmall,
  isTrivial,
  NAME_KEY,
  nounOf,
  REQUEST_KEY,
  TEXT_KEY,
  USER_KEY,
  UUID,
} from './words.ts';

/**
 * How far back a token is sought in the text of responses, and a password among the chosen ones. A
 * form or a registration usually comes just before its use, and a search of the whole recording for
 * each value would take quadratic time.
 */
const SEARCHED_RESPONSES = 20;
/** A token leads to its login, and the login to its registration. */
const PASSWORD_DEPTH = 2;
/** DNS allows no longer name, so a longer text need not be split at each of its dots. */
const DOMAIN_LENGTH_MAX = 255;

/** Completes the calls and their slots. Returns the credentials that it saw, with their keys. */
export function trace(
  calls: readonly Call[],
  tables: Iterable<string>,
): ReadonlyMap<string, string> {
  const tracer = new Tracer(calls, new IssuedIndex(tables));
  for (const call of calls) {
    tracer.traceRequest(call);
    if (call.obstacle === undefined || call.isWrite) tracer.readResponse(call);
  }
  return tracer.credentials;
}

class Tracer {
  readonly credentials = new Map<string, string>();
  readonly #calls: readonly Call[];
  readonly #naming: ReadonlySet<Call>;
  readonly #issued: IssuedIndex;
  readonly #chosen = new Map<string, Chosen>();
  readonly #passwords = new Map<string, Chosen[]>();
  /** User names and tokens that worked before any request created them. */
  readonly #existing = new Set<string>();
  /** User names and slugs from responses. */
  readonly #handles = new Set<string>();
  readonly #fixedSegments = new Set<string>();

  constructor(calls: readonly Call[], issued: IssuedIndex) {
    this.#issued = issued;
    this.#calls = calls;
    this.#naming = namingCalls(calls);
  }

  traceRequest(call: Call): void {
    const slots = call.slots.filter((slot) => !isTrivial(slot.text) && !isPassword(slot));
    const identity = slots.filter(authenticates);
    for (const slot of identity) slot.origin = this.#find(slot, call);
    for (const slot of slots.filter((each) => !authenticates(each))) {
      slot.origin = this.#find(slot, call) ?? this.#choose(slot, call);
      if (slot.place === 'path' && slot.origin !== undefined) slot.isParameter = true;
    }
    for (const slot of [...identity, isLogin(call) ? userOf(call) : undefined]) {
      if (slot && !slot.origin && call.succeeded && !isSmall(slot.text))
        this.#existing.add(slot.text);
    }
    for (const slot of call.slots.filter(isPassword)) slot.origin = this.#password(slot, call);
    for (const { text, key, place } of call.slots.filter(isSecret)) {
      const isSetting = (place === 'cookie' || place === 'path') && text.length < 12;
      if (!isSetting && !this.credentials.has(text)) this.credentials.set(text, key);
    }
  }

  readResponse(call: Call): void {
    if (call.exchange.status > 0) this.#issued.addCookies(call);
    if (!call.succeeded) return;
    for (const value of issuedBy(call)) {
      const { key, text } = value;
      if (USER_KEY.test(key) || key === 'slug') this.#handles.add(text);
      if (isSecretKey(key) && text.length >= 8) this.credentials.set(text, key);
      if (!USER_KEY.test(key) && !this.#existing.has(text)) this.#issued.add(value);
    }
    for (const slot of segmentsOf(call)) {
      const isHandle = this.#handles.has(slot.text) || this.#existing.has(slot.text);
      if (isHandle && /s$|^(user|profile)$/.test(slot.key)) slot.isParameter = true;
      if (!slot.isParameter) this.#fixedSegments.add(`${slot.key}/${slot.text}`);
    }
  }

  #find(slot: Slot, call: Call): Slot['origin'] {
    const { text, key, place } = slot;
    if (
      this.#existing.has(text) ||
      (place === 'header' && REQUEST_KEY.test(key) && !key.endsWith('nonce'))
    )
      return undefined;
    if (place === 'path' && !slot.isParameter) {
      if (/^(api|v\d+)$/.test(key) || this.#fixedSegments.has(`${key}/${text}`)) return undefined;
    }
    const chosen = this.#chosen.get(text);
    // Another test may have created and deleted a resource with the same name.
    if (chosen?.call.path === call.path && this.#isNewName(slot, call)) return undefined;
    if (chosen !== undefined) return refersTo(chosen, slot, call) ? chosen : undefined;
    const found = this.#issued.find(slot, call);
    if (found !== undefined || !(isRandom(text) || (isSecret(slot) && text.length >= 8)))
      return found;
    const recent = this.#calls.slice(Math.max(0, call.index - SEARCHED_RESPONSES), call.index);
    const [inText] = recent.flatMap((each) => (each.succeeded && findInText(each, text)) || []);
    if (inText?.call.slots.some((each) => each.text === text)) return undefined;
    if (inText !== undefined) this.#issued.add(inText);
    return inText;
  }

  #choose(slot: Slot, call: Call): Chosen | undefined {
    if (!call.isWrite || !call.succeeded || this.#existing.has(slot.text)) return undefined;
    const kind = this.#isNewName(slot, call) ? 'name' : choiceOf(slot, call);
    if (kind === undefined) return undefined;
    const mayBeHandler =
      this.#isNewName(slot, call) && !slot.isParameter && hasSibling(call, this.#naming);
    const chosen = { kind, call, slot, domain: this.#domainOf(slot.text), mayBeHandler };
    if (!isSmall(slot.text)) this.#chosen.set(slot.text, chosen);
    return chosen;
  }

  #isNewName(slot: Slot, call: Call): boolean {
    return this.#naming.has(call) && slot === segmentsOf(call).at(-1);
  }

  /** The longest domain that the tests chose, and to which this name or address belongs. */
  #domainOf(text: string): Chosen | undefined {
    if (text.length > DOMAIN_LENGTH_MAX) return undefined;
    return [...text.matchAll(/[.@]/g)]
      .map(({ index }) => this.#chosen.get(text.slice(index + 1)))
      .find((chosen) => chosen !== undefined && DOMAIN.test(chosen.slot.text));
  }

  /** Tests often give all users the same password, so it is traced through the user's name or token. */
  #password(slot: Slot, call: Call): Slot['origin'] {
    const { place, text, key } = slot;
    const logsIn = place === 'basic' || isLogin(call);
    const names = call.slots.filter((each) => !logsIn || (each.place === place && !isSecret(each)));
    const owners = suppliersOf(names, logsIn ? 1 : PASSWORD_DEPTH);
    const chosen = this.#passwords.get(text) ?? [];
    const isChange = (each: Chosen): boolean =>
      logsIn && suppliersOf(each.call.slots, PASSWORD_DEPTH).some((one) => owners.includes(one));
    const known =
      owners
        .flatMap(({ slots }) => slots)
        .find((each) => each.text === text && each.origin?.kind === 'password')?.origin ??
      chosen.slice(-SEARCHED_RESPONSES).findLast((each) => each.call === call || isChange(each));
    if (known !== undefined) return known;
    if (logsIn || /old|current/.test(key)) return this.#issued.find(slot, call);
    const isCreation = isRegistration(call) || call.exchange.status === 201;
    if (!call.succeeded || (!isCreation && chosen.length === 0 && this.credentials.has(text)))
      return undefined;
    const password: Chosen = { kind: 'password', call, slot };
    append(this.#passwords, text, password);
    return password;
  }
}

function suppliersOf(slots: readonly Slot[], depth: number): readonly Call[] {
  const calls = [...new Set(slots.flatMap(({ origin }) => origin?.call ?? []))];
  return depth === 1
    ? calls
    : [
        ...calls,
        ...suppliersOf(
          calls.flatMap((call) => call.slots),
          depth - 1,
        ),
      ];
}

/** Distinguishes a reference to a name from another resource that has the same name. */
function refersTo({ call: source }: Chosen, slot: Slot, call: Call): boolean {
  const { key, text, place } = slot;
  if (source === call || !call.isWrite || place !== 'body' || isLogin(call)) return true;
  // A search creates nothing.
  if (
    call.exchange.writes &&
    call.exchange.status !== 202 &&
    writesOf(call).every(({ isLate }) => isLate)
  )
    return true;
  if (isMembership(call) || call.slots.some(({ origin }) => origin?.call === source)) return true;
  if (source.verb === call.verb && topicOf(source) === topicOf(call)) return false;
  if (USER_KEY.test(key) || EMAIL.test(text) || isRandom(text) || isDeletion(call)) return true;
  return !/^(name|title)$/.test(key) && !TEXT_KEY.test(key);
}

function choiceOf(slot: Slot, call: Call): Chosen['kind'] | undefined {
  const { key, text, place } = slot;
  if (REQUEST_KEY.test(key)) return 'name';
  if (place === 'header' || isSecret(slot) || isLogin(call) || isDeletion(call)) return undefined;
  if (place === 'path') {
    if (call.verb !== 'PUT' || slot !== segmentsOf(call).at(-1) || isSmall(text)) return undefined;
    const isCreated = call.exchange.status === 201 && key.endsWith('s');
    return slot.isParameter || isCreated ? 'reference' : undefined;
  }
  if (slot.isNumber || isSmall(text)) {
    const isOwnId =
      ID_KEY.test(key) && !slot.parent && ['', nounOf(topicOf(call))].includes(nounOf(key));
    return isOwnId && call.verb === 'POST' ? 'reference' : undefined;
  }
  if (NAME_KEY.test(key) || EMAIL.test(text) || (USER_KEY.test(key) && isRegistration(call)))
    return 'name';
  if (/^(id|uuid|key|code|ref|reference)$/.test(key) && !slot.parent) return 'name';
  return UUID.test(text) || ID_KEY.test(key) || key === 'sku' ? 'reference' : itemOf(slot, call);
}

/** The items of a list such as `usernames` or `tagNames` may be new, or may name existing data. */
function itemOf({ key }: Slot, call: Call): Chosen['kind'] | undefined {
  if (!key.endsWith('s')) return undefined;
  const singular = key.slice(0, -1);
  if (USER_KEY.test(singular) && isRegistration(call)) return 'name';
  const isCreated = call.exchange.status === 201 && key === topicOf(call);
  return isCreated || NAME_KEY.test(singular) ? 'reference' : undefined;
}
