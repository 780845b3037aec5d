// Performs the steps of a check, and returns the rows of the last one.

import { InputError } from '../../base/errors.ts';
import type { Json } from '../../base/json.ts';
import { clip } from '../../base/text.ts';
import { SHOWN_LENGTH } from '../http/responses.ts';
import { redacted } from '../own-links.ts';
import { Flow, type FlowParts, stepText } from '../steps/flow.ts';
import type { Reply, Step, StepResult } from '../steps/step.ts';
import { type PageSettings, Pages } from './pages.ts';
import { type Page, pageOf, type Reading } from './rows.ts';

/** Whether these rows make further pages unnecessary. */
export type IsEnough = (rows: readonly Json[]) => boolean;

/** Rejects with an `InputError` if the observation itself is wrong, so that retrying is useless. */
export type Observe = (parts: FlowParts, isEnough?: IsEnough) => Promise<Reading>;

export function observeRows(steps: readonly Step[], settings: PageSettings): Observe {
  const last = steps.at(-1) as Step;
  return async (parts, isEnough) => {
    const flow = await flowBeforeLast(steps, parts);
    const pages = new Pages(settings);
    for (let request = pages.first(); ;) {
      const result = await flow.perform(last, request);
      const isAbsent = pages.isAbsent(result.reply?.http?.status ?? 0);
      if (result.kind !== 'ok' && !isAbsent) {
        throw errorOf(
          result,
          `${pages.count > 0 ? `page ${pages.count + 1}: ` : ''}${result.text}`,
        );
      }
      const reply = result.reply as Reply;
      const page: Page = isAbsent
        ? { rows: [], items: null }
        : await pageOf(reply, settings, (text) => redacted(parts.links, text));
      if (page.incomplete !== undefined) return pages.partial(page.incomplete);
      const next = isAbsent ? null : await pages.add(reply, page);
      if (next === null && (await skippedPageZero(flow, last, pages, settings))) {
        return pages.partial(
          'page 0 has other rows than page 1; add firstPage: 0 if pages start there, or else firstPage: 1',
        );
      }
      if (next === null || isEnough?.(page.rows)) return pages.reading(isAbsent);
      request = next;
    }
  };
}

/** For a script or function that decides by itself. Its only row, if any, describes the failure. */
export function observeVerdict(steps: readonly Step[]): Observe {
  const last = steps.at(-1) as Step;
  return async (parts) => {
    const result = await (await flowBeforeLast(steps, parts)).perform(last);
    if (result.kind === 'refused') return { rows: [result.text] };
    if (result.kind !== 'ok') throw errorOf(result, result.text);
    const { body, text, stderr = '' } = result.reply as Reply;
    // A pipeline exits with 0 even if its first command does not exist.
    const [missing] = /^(\S*\/)?\w*sh: .*not found$/m.exec(stderr) ?? [];
    if (missing !== undefined)
      throw new InputError({ message: missing, hint: 'install the program, or correct its name' });
    if (last.program !== undefined || body === null || body === true) return { rows: [] };
    const returned = `the function returned ${clip(redacted(parts.links, text), SHOWN_LENGTH)}`;
    if (Array.isArray(body)) return { rows: body.length === 0 ? [] : [returned] };
    throw new InputError({
      message: returned,
      hint: 'return true, false or the rows that violate the rule, or add a condition',
    });
  };
}

async function skippedPageZero(
  flow: Flow,
  step: Step,
  pages: Pages,
  settings: PageSettings,
): Promise<boolean> {
  if (settings.firstPage !== null || !settings.uses.includes('page')) return false;
  const result = await flow.perform(step, { scope: { page: 0, offset: 0 } });
  if (result.reply === undefined) throw errorOf(result, `page 0: ${result.text}`);
  // An API that counts from 1 may reject the request in any way.
  const page =
    result.kind === 'ok' ? await pageOf(result.reply, settings, String).catch(() => null) : null;
  return page !== null && pages.isPrecededBy(page);
}

async function flowBeforeLast(steps: readonly Step[], parts: FlowParts): Promise<Flow> {
  const flow = new Flow(parts);
  if (steps.length === 1) return flow;
  const result = await flow.run(steps.slice(0, -1));
  if (result.kind !== 'ok') throw errorOf(result, stepText(result.step, result));
  return flow;
}

function errorOf({ hint }: StepResult, message: string): Error {
  return hint === undefined ? new Error(message) : new InputError({ message, hint });
}
