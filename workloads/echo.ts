// Nodes send back what they are sent. Counterpart: Maelstrom's workload of that name.

import { echoChecker } from '../checkers/echo.ts';
import { statsChecker } from '../checkers/stats.ts';
import { generate } from '../src/generator/generate.ts';
import type { OperationsOf } from './client-types.ts';
import type { Workload } from './workload.ts';

const WORDS_MAX = 128;

export const echo: Workload = {
  name: 'echo',
  summary: 'nodes echo each request',
  promise: 'each reply equals its request',
  servedAlone: true,
  operations: {
    echo: {
      summary: 'sends a string',
      key: false,
      takes: '`{text}`',
      gives: 'the same',
      idempotent: true,
    },
  } satisfies OperationsOf<'echo'>,
  create: ({ random }) => ({
    generator: generate(random, (draws) => ({
      f: 'echo',
      value: { text: `Please echo ${draws.int(WORDS_MAX)}` },
    })),
    final: null,
    checkers: [echoChecker, statsChecker],
    required: ['echo'],
  }),
};
