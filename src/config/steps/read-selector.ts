// Reads the selectors of captures, rows and the next page.

import { messageOf } from '../../base/errors.ts';
import { compilePattern } from '../../base/patterns.ts';
import type { JsonPath } from '../../clients/json-path.ts';
import { parsePath } from '../../clients/json-path.ts';
import type { SelectorFields } from '../../clients/steps/selector.ts';
import { createSelector } from '../../clients/steps/selector.ts';
import type { Selector } from '../../clients/steps/step.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { ValueSelector } from './definition.ts';

const SOURCES = ['json', 'header', 'cookie', 'css'] as const;

/** Throws an `InputError` with the position. */
export function readSelector(at: LocatedValue): Selector {
  const written = at.value as ValueSelector;
  const fields: SelectorFields = typeof written === 'string' ? { json: written } : written;
  const sources = SOURCES.filter((name) => fields[name] !== undefined);
  if (sources.length > 1)
    throw at.problem(`${at.key}: ${sources.join(' and ')} cannot be combined`);
  if (fields.attribute !== undefined && fields.css === undefined) {
    throw at.problem(`${at.key}: attribute cannot be used without css`);
  }
  const path = fields.json === undefined ? null : readPath(at, fields.json);
  const pattern = readPattern(at.field('regex'));
  return createSelector(at, fields, path, pattern);
}

export function readPath(at: LocatedValue, text: string): JsonPath {
  const path = parsePath(text);
  if (path !== null) return path;
  const example = at.key === 'value' ? '$.items[*].id' : '$.name';
  const hint =
    at.key === 'next' ? 'a Link header needs no next' : 'see docs/reference/steps.md#captures';
  throw at.problem(`${at.key}: expected a path such as ${example}, got ${text}`, hint);
}

function readPattern(at: LocatedValue | null): RegExp | null {
  if (at === null) return null;
  try {
    return compilePattern(at.text(), 'gm');
  } catch (error) {
    throw at.problem(`regex: ${messageOf(error)}`);
  }
}
