// Reads a step that is an HTTP request.

import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { LIMITS } from '../../base/input/limits.ts';
import { checkFile } from '../../base/input/read-file.ts';
import { mainOperations } from '../../clients/http/operations.ts';
import { requestTemplates } from '../../clients/http/request.ts';
import { targetOf } from '../../clients/mapping/http-mapping.ts';
import { httpStep } from '../../clients/steps/http-step.ts';
import type { StepKind } from '../../clients/steps/step.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import { checkPort } from '../rules/fields.ts';
import { readConditions } from './conditions.ts';
import type { StepContext } from './context.ts';
import type { StepDefinition } from './definition.ts';
import { readTemplate } from './placeholders.ts';
import { servicesOf } from './services.ts';

export const BODY_FIELDS = ['body', 'form', 'multipart', 'graphql'];

export function readHttpStep(at: LocatedValue, context: StepContext): StepKind {
  const step = at.value as StepDefinition;
  const { method, path } = targetOf(step);
  checkPort(at, servicesOf(at, context.targets));
  checkBody(at, context.folder);
  const classify = readConditions(at, context, step);
  const operations = mainOperations(step.graphql ? { query: step.graphql } : step.body);
  const names = [...new Set(operations.map(({ name }) => name))].join(',');
  return {
    // The query may hold a token.
    label: `${method} ${path.split('?')[0]} ${names}`.trim(),
    uses: readTemplate(at, requestTemplates(step), context),
    isRequest: true,
    perform: httpStep(step, context.folder, classify),
  };
}

function checkBody(at: LocatedValue, folder: string): void {
  const [body, other] = BODY_FIELDS.flatMap((name) => at.field(name) ?? []);
  if (other !== undefined) throw other.problem(`${other.key} cannot be combined with ${body?.key}`);
  if (body !== undefined && at.field('get') !== null) {
    throw body.problem('a GET request cannot have a body', `use post, or remove ${body.key}`);
  }
  const variables = at.field('variables');
  if (variables !== null && body?.key !== 'graphql') {
    throw variables.problem('variables cannot be used without graphql');
  }
  for (const [, part] of at.field('multipart')?.fields() ?? []) {
    const file = part.field('file');
    if (file === null) continue;
    if (part.field('content') !== null) throw file.problem('file cannot be combined with content');
    const path = resolve(folder, file.text());
    if (!statSync(path, { throwIfNoEntry: false })?.isFile()) {
      throw file.problem(`${file.text()} is not a file`, 'write its path relative to the config');
    }
    checkFile(path, LIMITS.upload);
  }
}
