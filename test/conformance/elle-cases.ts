// Reads the recorded transactional histories, which are data of the project's and not part of the
// package.

import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { MODELS } from '../../checkers/elle/model-table.ts';
import { modelNamed } from '../../checkers/elle/models.ts';
import type { RegisterCheckOptions } from '../../checkers/elle/rw-register.ts';
import type { Json } from '../../src/base/json.ts';
import { parseEdn } from '../../src/history/import/edn.ts';
import type { History, Op } from '../../src/history/types.ts';
import { recordedPath } from './recorded-path.ts';

/** A file below the recorded histories, unpacked if it is compressed. */
export function readText(path: string): string {
  const bytes = readFileSync(recordedPath('elle', path));
  return (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('utf8');
}

/** The JSON files of a folder by name. */
export function readCases(folder: string): readonly (readonly [string, RecordedCase])[] {
  return readdirSync(recordedPath('elle', folder))
    .sort()
    .map((name) => [name.replace('.json', ''), JSON.parse(readText(`${folder}/${name}`))] as const);
}

/** One object per line. */
export function readLines(path: string): readonly Json[] {
  return readText(path)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Json);
}

export interface RecordedCase {
  readonly checker: string;
  readonly entry?: string;
  readonly options: RecordedOptions;
  readonly expected: RecordedVerdict & Readonly<Record<string, Json>>;
  readonly elle?: { readonly not: readonly string[]; readonly 'also-not': readonly string[] };
  readonly completions_only?: boolean;
  readonly history: History;
}

export interface RecordedVerdict {
  readonly valid: boolean | 'unknown' | 'error';
  readonly anomalies?: readonly string[];
  readonly should_be_valid?: boolean;
  readonly scope?: readonly string[];
}

export interface RecordedOptions {
  readonly 'consistency-models'?: readonly string[] | null;
  readonly anomalies?: readonly string[];
  readonly 'sequential-keys?'?: boolean;
  readonly 'linearizable-keys?'?: boolean;
  readonly 'wfr-keys?'?: boolean;
  readonly 'transaction-order'?: { readonly [index: string]: number };
}

/** Elle's options in our words. */
export function translate(options: RecordedOptions): RegisterCheckOptions {
  const models = options['consistency-models'];
  return {
    ...(models ? { consistency: models } : {}),
    ...(options.anomalies ? { anomalies: options.anomalies } : {}),
    ...(options['transaction-order'] ? { transactionOrder: options['transaction-order'] } : {}),
    sequentialKeys: options['sequential-keys?'] ?? false,
    linearizableKeys: options['linearizable-keys?'] ?? false,
    writesFollowReads: options['wfr-keys?'] ?? false,
  };
}

/** Elle's verdict in our words; where Elle threw, the history must be invalid. */
export function verdictOf(valid: boolean | 'unknown' | 'error'): 'valid' | 'invalid' | 'unknown' {
  if (valid === 'unknown') return 'unknown';
  return valid === true ? 'valid' : 'invalid';
}

export function isCycleKind(kind: string): boolean {
  return /^G(0|1c|2|-single|-nonadjacent)/.test(kind);
}

/**
 * What Elle reports besides anomalies: hints that a search was given up, or that a graph was empty.
 */
export function isElleNote(kind: string): boolean {
  return /-cycle-exists$|^cycle-search-timeout$|^empty-transaction-graph$/.test(kind);
}

/** Model names in our spelling, sorted, without those that Elle does not have. */
export function ourModels(names: readonly string[]): string[] {
  return names
    .map((name) => modelNamed(name) ?? name)
    .filter(isElleModel)
    .sort();
}

/** The models that know sessions under names of their own are not in Elle's lattice. */
export function isElleModel(name: string): boolean {
  const model = modelNamed(name);
  return model === undefined || MODELS[model].condition !== 'sessions';
}

/**
 * A history file of Jepsen's or elle-cli's: JSON lines, a JSON array, EDN maps, or an EDN vector of
 * maps.
 */
export function readHistoryFile(path: string): History {
  const text = readText(path);
  let events: readonly Json[];
  if (path.includes('.jsonl'))
    events = text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
  else if (path.includes('.json')) events = JSON.parse(text);
  else {
    const forms = parseEdn(text);
    events = forms.length === 1 && Array.isArray(forms[0]) ? forms[0] : forms;
  }
  return events.map((event, index) => {
    const op = event as { readonly [name: string]: Json };
    return { index, time: 0, f: 'txn', ...op } as unknown as Op;
  });
}
