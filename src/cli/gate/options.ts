// `--known` and `--reporter`, which every command that can be a CI gate takes.

import { hintFor } from '../../base/suggest.ts';
import { type OptionValues, type Parsed, valueRow } from '../command.ts';
import { anyText } from '../option-values.ts';

/** As a reporter's path. */
export const STDOUT = '-';

const reporterNames = ['terminal', 'json', 'junit', 'github', 'markdown', 'html', 'blob'] as const;

export interface ReporterChoice {
  readonly name: (typeof reporterNames)[number];
  /** Null for the default: stdout, or a file in the command's directory. */
  readonly path: string | null;
}

/** `terminal,junit=report.xml`. */
export function parseReporters(
  text: string,
  names: readonly ReporterChoice['name'][] = reporterNames,
): Parsed<readonly ReporterChoice[]> {
  const choices: ReporterChoice[] = [];
  for (const part of text.split(',')) {
    const [word = '', ...rest] = part.trim().split('=');
    const name = names.find((each) => each === word);
    if (name === undefined) {
      return {
        ok: false,
        problem: `contains the unknown reporter '${word}'`,
        hint: hintFor(word, names),
      };
    }
    const path = rest.length === 0 ? null : rest.join('=');
    if (path === '') {
      return {
        ok: false,
        problem: `has no file name after ${name}=`,
        hint: `expected ${name}=FILE`,
      };
    }
    if (choices.some((each) => each.name === name && each.path === path)) {
      return { ok: false, problem: `lists ${part} twice`, hint: 'list each reporter once' };
    }
    if (choices.some((each) => path !== null && each.path === path)) {
      const hint = 'give each reporter a separate file';
      return { ok: false, problem: `has two reporters that write to ${path}`, hint };
    }
    choices.push({ name, path });
  }
  return { ok: true, value: choices };
}

function optionsWith(names: readonly ReporterChoice['name'][]) {
  return {
    known: valueRow<string | undefined>({
      group: 'Output',
      placeholder: 'file',
      summary: 'accepted findings, which do not fail the command',
      parse: anyText,
      initial: undefined,
    }),
    reporter: valueRow<readonly ReporterChoice[]>({
      group: 'Output',
      placeholder: 'a,b=file',
      summary: `reporters: ${names.join(', ')}; name=file writes to a file`,
      parse: (text) => parseReporters(text, names),
      initial: [{ name: 'terminal', path: null }],
      shown: 'terminal',
      choices: () => names,
    }),
  };
}

export const campaignGateOptions = optionsWith(reporterNames);

/** Only the shards of a campaign can be merged, so no other command writes a blob. */
export const gateOptions = optionsWith(reporterNames.filter((name) => name !== 'blob'));

/** For the commands that read `ordeal.known.yaml` without the flag. */
export const defaultedKnown = { ...gateOptions.known, shown: 'ordeal.known.yaml, if it exists' };

export type GateOptions = OptionValues<typeof gateOptions>;
