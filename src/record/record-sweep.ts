// Prepares the sweep of a test command: records it, proves its routes and writes their config.

import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { hostTimestamp } from '../base/clock.ts';
import { InputError } from '../base/errors.ts';
import { count, sentenceList } from '../base/text.ts';
import { instancesOf } from '../config/compose/composed-nodes.ts';
import type { ComposeService } from '../config/compose/types.ts';
import { registryOf } from '../config/load-config.ts';
import { readYamlConfig } from '../config/yaml/read-config.ts';
import { runDefaults } from '../run/defaults.ts';
import { createRunDirectory, writeWholeFile } from '../run/stored-run.ts';
import type { Address } from '../runtime/types.ts';
import { type Chosen, chooseParts } from '../spec/choose-parts.ts';
import type { TestRequest } from '../spec/request.ts';
import { openStack, type StackLaunch } from '../stack/open-stack.ts';
import type { Stack } from '../stack/types.ts';
import type { UntestedWrite } from '../sweep/types.ts';
import { draftRoutes } from './actions/index.ts';
import { RECORDED_CONFIG } from './file-names.ts';
import { type ProvenRoutes, proveRoutes } from './prove-routes.ts';
import { recordCommand } from './record-command.ts';
import { type BaseSystem, configText } from './recorded-config.ts';
import type { TestCommand } from './test-command.ts';
import { tryAction } from './try-action.ts';

export interface RecordingRequest extends Omit<StackLaunch, 'prepare'> {
  readonly base: BaseSystem;
  readonly command: TestCommand;
  readonly seed: number;
  readonly progress: (text: string) => void;
}

export interface RecordedSweep {
  /** Contains `RECORDED_CONFIG`. */
  readonly directory: string;
  readonly untested: readonly UntestedWrite[];
}

/** The system to start for a recording. Throws if the driver of its database is missing. */
export function chooseStack(base: BaseSystem, request: TestRequest): Chosen {
  // A setup needs an action. A stack never performs it.
  const text = configText(base, { unused: { post: '/' } });
  const file = { path: join(base.folder, RECORDED_CONFIG), text };
  return chooseParts({ ...request, system: base.name }, registryOf(readYamlConfig(file), file));
}

/** Leaves the recorded secrets in `process.env`, where the config finds them. */
export async function recordSweep(request: RecordingRequest): Promise<RecordedSweep> {
  const { base, chosen, seed, progress, warn } = request;
  const { actions, untested, variables } = await findActions(request);
  request.signal.throwIfAborted();
  const proven = Object.keys(actions).length;
  for (const { text } of untested) warn(text);
  if (proven === 0) {
    throw new InputError({
      message: 'no write of the command can be repeated on a fresh stack',
      hint: 'let the tests create their data through the API, or create it in setup (docs/sweep-tests.md)',
    });
  }
  const { out = runDefaults.out } = chosen.request;
  const directory = realpathSync(
    createRunDirectory(out, base.name, `sweep-${hostTimestamp()}`, seed),
  );
  const text = configText(base, actions, directory);
  writeWholeFile(join(directory, RECORDED_CONFIG), text);
  progress(`${proven} of ${count(proven + untested.length, 'write route')} can be repeated`);
  const needed = variables.filter((name) => text.includes(`\${${name}}`));
  if (needed.length > 0)
    warn(`recorded secrets are not stored; to resume or replay, set ${sentenceList(needed)}`);
  return { directory, untested };
}

async function findActions(
  request: RecordingRequest,
): Promise<ProvenRoutes & { readonly variables: readonly string[] }> {
  const { base, command, signal, progress, warn } = request;
  const [node = ''] = instancesOf(base.targets.clientServices[0] as ComposeService);
  let serial = 0;
  let stack: Stack | undefined;
  const address = async (): Promise<Address> => {
    signal.throwIfAborted();
    if (stack === undefined) progress('starting a fresh stack');
    stack ??= await openStack({ ...request, prepare: [] });
    return stack.address(node);
  };
  const discard = async (): Promise<void> => {
    // A service that exited must not hide the command's error. The sweep reports such exits itself.
    await stack?.stop().catch((error: Error) => signal.aborted || warn(error.message));
    stack = undefined;
  };
  try {
    const target = await address();
    progress(`running ${command.words[0]} against ${node}`);
    const exchanges = await recordCommand(command, target, signal);
    await discard();
    const { routes, secrets } = draftRoutes(exchanges);
    Object.assign(process.env, secrets);
    progress(
      `replaying ${count(routes.length, 'write route')} from ${count(exchanges.length, 'request')}`,
    );
    const proven = await proveRoutes(routes, {
      attempt: async (action) =>
        tryAction(action, { ...base, address: await address(), serial: serial++, signal }),
      discard,
    });
    return { ...proven, variables: Object.keys(secrets) };
  } finally {
    await discard();
  }
}
