// What of gossip can be set.

import type { JsonObject } from '../../src/base/json.ts';
import type { SystemOption } from '../../src/system/system.ts';
import { numbersOf } from '../option-values.ts';
import type { DetectorSettings } from './detector.ts';

export const GOSSIP_OPTIONS: readonly SystemOption[] = [
  {
    name: 'exchangeMs',
    summary: 'anti-entropy interval',
    default: 100,
    minimum: 1,
    drawn: { minimum: 50, maximum: 300 },
  },
  {
    name: 'pingMs',
    summary: 'ping interval',
    default: 200,
    minimum: 1,
    drawn: { minimum: 100, maximum: 400 },
  },
  {
    name: 'suspicionMs',
    summary: 'time for a suspected node to refute the suspicion',
    default: 1_000,
    minimum: 1,
    drawn: { minimum: 300, maximum: 2_000 },
  },
];

export interface Settings extends DetectorSettings {
  readonly exchangeMs: number;
}

export function settingsOf(options: JsonObject): Settings {
  const number = numbersOf(GOSSIP_OPTIONS, options);
  return {
    exchangeMs: number('exchangeMs'),
    pingMs: number('pingMs'),
    suspicionMs: number('suspicionMs'),
  };
}
