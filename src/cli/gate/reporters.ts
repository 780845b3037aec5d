// Writes a command's result with each of its reporters.

import { appendFileSync, existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { HarnessError, messageOf } from '../../base/errors.ts';
import { safeJson } from '../../base/text.ts';
import { frameBlob } from '../../campaign/blob-frames.ts';
import type { CampaignSummary } from '../../campaign/summary.ts';
import { githubAnnotations } from '../../report/campaign/github.ts';
import { htmlCampaign } from '../../report/campaign/html.ts';
import { junitCampaign } from '../../report/campaign/junit.ts';
import { markdownCampaign } from '../../report/campaign/markdown.ts';
import { type Line, span } from '../../report/line.ts';
import { readPageStyle } from '../../report/stored/write-report.ts';
import { RunFile } from '../../run/stored/stored-run.ts';
import { type ExitCode, exitCodes, worstExitCode } from '../exit-codes.ts';
import type { Output } from '../output.ts';
import { shownPath } from '../shown-path.ts';
import { type ReporterChoice, STDOUT } from './options.ts';

export interface ReportContext {
  readonly output: Output;
  readonly summary: CampaignSummary;
  /** The directory for reports without a path. */
  readonly folder: string;
  /** The directories in `summary` are relative to this one. */
  readonly out: string;
  readonly terminal: () => readonly Line[];
  /** What `--json` prints. */
  readonly document: object;
  /** Default: one case for each cell and finding. */
  readonly junit?: (startedAt: string) => string;
  /** The input of `ordeal merge`. Only campaigns have one. */
  readonly blob?: () => unknown;
}

/** Null for stdout. */
const usualFiles: Readonly<Record<ReporterChoice['name'], string | null>> = {
  terminal: null,
  json: 'summary.json',
  junit: 'junit.xml',
  github: null,
  markdown: 'summary.md',
  html: 'index.html',
  blob: 'blob.json',
};

export interface Reported {
  readonly exitCode: ExitCode;
  /** Whether every reporter succeeded. */
  readonly isReported: boolean;
}

/** A reporter that fails is a failure of the harness, and does not prevent the other reports. */
export function report(
  choices: readonly ReporterChoice[],
  asJson: boolean,
  context: ReportContext,
): Reported {
  const { output, summary, document } = context;
  const codes = [summary.exitCode as ExitCode];
  const notes: Line[] = [];
  for (const choice of choices.filter((each) => !(asJson && usesStdout(each)))) {
    try {
      const file = tell(choice, context);
      if (file !== null)
        notes.push([span('dim', 'wrote  '), `${choice.name}: ${shownPath(resolve(file))}`]);
    } catch (error) {
      notes.push([span('invalid', 'error:'), ` reporter ${choice.name}: ${messageOf(error)}`]);
      codes.push(exitCodes.harness);
    }
  }
  const exitCode = worstExitCode(codes);
  if (asJson) output.json({ ...document, exitCode });
  for (const note of notes) output.progress(note);
  return { exitCode, isReported: codes.length === 1 };
}

function usesStdout({ name, path }: ReporterChoice): boolean {
  return (path ?? usualFiles[name] ?? STDOUT) === STDOUT;
}

/** Null where there is no file. */
function tell({ name, path }: ReporterChoice, context: ReportContext): string | null {
  const { output, folder } = context;
  const file = path ?? (usualFiles[name] === null ? null : join(folder, usualFiles[name]));
  const text = textOf(name, file, context);
  if (text === null || file === null) return null;
  if (path !== STDOUT) {
    writeWhole(file, text);
    return file;
  }
  output.text(name === 'blob' ? frameBlob(text).join('\n') : text);
  return null;
}

/** What goes into the file; null where it has gone to the terminal. */
function textOf(
  name: ReporterChoice['name'],
  file: string | null,
  context: ReportContext,
): string | null {
  const { output, summary } = context;
  switch (name) {
    case 'terminal': {
      const lines = context.terminal();
      if (file === null) output.result(lines);
      return lines
        .map((line) => line.map((part) => (typeof part === 'string' ? part : part.text)).join(''))
        .join('\n')
        .concat('\n');
    }
    case 'json':
      return `${safeJson(context.document)}\n`;
    case 'junit':
      return context.junit?.(summary.startedAt) ?? junitCampaign(summary);
    case 'markdown':
      return markdownCampaign(summary);
    case 'html':
      return htmlCampaign(summary, linksFrom(file ?? '', context), readPageStyle());
    case 'blob':
      return `${JSON.stringify(context.blob?.())}\n`;
    case 'github': {
      const annotations = githubAnnotations(summary);
      const stepSummary = process.env['GITHUB_STEP_SUMMARY'];
      if (file === null && annotations.length > 0) output.text(annotations.join('\n'));
      if (stepSummary) appendFileSync(stepSummary, markdownCampaign(summary));
      return file === null ? null : `${annotations.join('\n')}\n`;
    }
  }
}

/** Links of an HTML file to the runs: their reports where there are some, else their folders. */
function linksFrom(file: string, { out }: ReportContext) {
  return (directory: string): string => {
    const page = resolve(out, directory, RunFile.report);
    const target = existsSync(page) ? page : dirname(page);
    return relative(dirname(resolve(file)), target)
      .split('\\')
      .join('/');
  };
}

/** Whole or not at all: a gate must not read half a report. */
function writeWhole(file: string, text: string): void {
  try {
    mkdirSync(dirname(resolve(file)), { recursive: true });
    writeFileSync(`${file}.new`, text);
    renameSync(`${file}.new`, file);
  } catch (cause) {
    rmSync(`${file}.new`, { force: true });
    throw new HarnessError({ message: `cannot write ${file}: ${messageOf(cause)}`, cause });
  }
}
