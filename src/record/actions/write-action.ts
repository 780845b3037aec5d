// Writes a draft as an action, with captures, fresh values and variables.

import type { ActionDefinition } from '../../config/rules/definition.ts';
import type { StepDefinition, ValueSelector } from '../../config/steps/definition.ts';
import type { Call, Chosen, Issued, Slot, Writer } from './call.ts';
import { type Draft, isFresh, originOf, sequenceOf } from './draft.ts';
import { freshValue } from './fresh.ts';
import { topicOf } from './purpose.ts';
import type { SecretVariables } from './secrets.ts';
import { okOf } from './success.ts';
import { ID_KEY, isSecret, TEXT_KEY } from './words.ts';

export function writeAction(draft: Draft, secrets: SecretVariables): ActionDefinition {
  return new ActionWriter(draft, secrets).write();
}

class ActionWriter {
  readonly #draft: Draft;
  readonly #sequence: readonly Call[];
  readonly #secrets: SecretVariables;
  readonly #captures = new Map<Issued, string>();
  readonly #chosen: Chosen[] = [];
  /** The texts that only a replay showed to be unique. Later steps may refer to them. */
  readonly #renewed = new Map<string, Chosen>();
  #hasBraces = false;

  constructor(draft: Draft, secrets: SecretVariables) {
    this.#draft = draft;
    this.#sequence = sequenceOf(draft);
    this.#secrets = secrets;
  }

  write(): ActionDefinition {
    const { target, contrast, reads: following = [] } = this.#draft;
    const calls = contrast ? [...this.#sequence, target] : this.#sequence;
    const jars = jarsOf([...calls, ...following], target);
    const request = (call: Call, altered?: Draft['contrast']): StepDefinition => ({
      ...call.template(this.#writer(call, altered)),
      ...(jars.has(call) && { cookieJar: `client-${jars.get(call)}` }),
    });
    const requests = calls.map((call, index) =>
      request(call, index === calls.length - 2 ? contrast : undefined),
    );
    const reads = following.map((call) => request(call));
    const steps = calls.map((call, index) => {
      const captures = [...this.#captures].flatMap(([value, name]): [string, ValueSelector][] =>
        value.call === call ? [[name, value.selector]] : [],
      );
      return {
        ...requests[index],
        ok: okOf(call, calls),
        ...(captures.length > 0 && { capture: Object.fromEntries(captures) }),
      };
    });
    return {
      id: 'integer',
      ...(this.#hasBraces && { values: { brace: ['{'] } }),
      steps,
      ...(reads.length > 0 && { reads }),
    };
  }

  #writer(call: Call, altered: Draft['contrast']): Writer {
    // Templates have no escape for a brace, so a placeholder supplies it. This also covers `${`.
    const literal = (text: string): string =>
      text.replace(/\{(?=[a-z_])/gi, () => {
        this.#hasBraces = true;
        return '{brace}';
      });
    const value: Writer['value'] = (slot, encode = literal) => {
      const written = this.#value(slot, call, encode);
      if (slot !== altered) return written;
      if (typeof written === 'number') return written + 1;
      return Number(written) ? String(Number(written) + 1) : `x${written}`;
    };
    return { literal, value, flag: (flag) => flag !== (altered === 'flags') };
  }

  #value(slot: Slot, call: Call, encode: (text: string) => string): string | number {
    const { text, key, place, isNumber } = slot;
    const origin = originOf(slot, call, this.#draft) ?? this.#renewed.get(text);
    const literal = (part: string): string => this.#secrets.conceal(part, key, encode);
    const needsText = place === 'body' && !isNumber;
    if (origin?.kind === 'issued') {
      const source = [origin, ...(slot.sources ?? [])].find(
        (each) => each.call !== this.#draft.target && this.#sequence.includes(each.call),
      );
      if (source)
        return `{${this.#capture(source, slot)}${needsText && source.isNumber ? '|text' : ''}}`;
    } else if (origin !== undefined) {
      if (slot.origin === undefined && !Number(text)) this.#renewed.set(text, origin);
      const fresh = this.#fresh(origin, literal);
      return fresh === '{id}' && needsText ? '{id|text}' : fresh;
    }
    if (isSecret(slot))
      return this.#secrets.reference(text, place === 'cookie' ? `cookie-${key}` : key);
    if (isNumber) return Number(text);
    const isProse = place === 'body' && TEXT_KEY.test(key) && /^\p{L}[^\n=]*$/u.test(text);
    const step = this.#sequence.indexOf(call);
    const isMarked = isProse && call.isWrite && step >= 0 && isFresh({ call, slot }, this.#draft);
    return literal(text) + (isMarked ? ` ${step}{id}` : '');
  }

  #fresh(origin: Chosen, literal: Writer['literal']): string {
    const { domain, slot } = origin;
    // A name that two routes share may refer to one resource, so it stays the same in both.
    const isSame = ({ kind, call, slot: other }: Chosen): boolean =>
      other === slot ||
      (kind === 'name' && other.text === slot.text && topicOf(call) !== topicOf(origin.call));
    if (!this.#chosen.some(isSame)) this.#chosen.push(origin);
    const ordinal = this.#chosen.findIndex(isSame) + 10;
    if (domain === undefined || !isFresh(domain, this.#draft))
      return freshValue(origin, ordinal, literal);
    return literal(slot.text.slice(0, -domain.slot.text.length)) + this.#fresh(domain, literal);
  }

  #capture(origin: Issued, slot: Slot): string {
    const noun = ID_KEY.test(origin.key) ? origin.key.replace(/^\d+-?/, '') : 'value';
    // Ordeal conceals a capture that is named like a token.
    const stem = isSecret(slot) ? 'token' : noun;
    const name = this.#captures.get(origin) ?? `${stem}-${this.#captures.size + 1}`;
    this.#captures.set(origin, name);
    return name;
  }
}

/** Numbers the clients other than the target's. Calls that pass a cookie on have the same client. */
function jarsOf(calls: readonly Call[], target: Call): ReadonlyMap<Call, number> {
  if (!calls.some(({ exchange }) => exchange.responseHeaders['set-cookie'])) return new Map();
  const jars = new Map(calls.map((call, index) => [call, index + 1]));
  for (const call of calls) {
    for (const { place, origin } of call.slots) {
      const [own, shared] = [jars.get(call), origin && jars.get(origin.call)];
      if (place !== 'cookie' || shared === undefined) continue;
      for (const [each, jar] of jars) if (jar === own) jars.set(each, shared);
    }
  }
  return new Map([...jars].filter(([, jar]) => jar !== jars.get(target)));
}
