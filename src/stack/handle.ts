// The object that `start()` returns.

import { UsageError } from '../base/errors.ts';
import { redactError } from '../base/secrets/redact-json.ts';
import type { Secrets } from '../base/secrets/secrets.ts';
import type { LiveRun } from '../run/live/live-run.ts';
import type { PlannedFault } from '../runtime/faults.ts';
import { withHint } from './errors.ts';
import type { Services } from './services.ts';
import type { StackFaults } from './stack-faults.ts';
import type { ActiveFault, Stack } from './types.ts';

export interface StackParts {
  readonly live: LiveRun;
  readonly services: Services;
  readonly faults: StackFaults;
  readonly secrets: Secrets | undefined;
}

/** `ended` settles when the stack has been removed. */
export function createHandle(
  { live, services, faults, secrets }: StackParts,
  ended: Promise<void>,
): Stack {
  let wasStopped = false;
  function rethrow(error: unknown): never {
    if (secrets) redactError(secrets, error);
    throw withHint(error);
  }
  function whileRunning<T>(method: string, work: () => T): T {
    if (live.signals.work.aborted) {
      const reasons = live.failures.doubts.map(({ text }) => text);
      rethrow(
        new UsageError({
          message: [`${method}(): the stack has been stopped`, ...reasons].join('; '),
        }),
      );
    }
    try {
      return work();
    } catch (error) {
      return rethrow(error);
    }
  }
  async function stop(): Promise<void> {
    if (wasStopped) return ended.catch(() => undefined);
    wasStopped = true;
    live.signals.endWork();
    await ended.catch(rethrow);
  }
  return {
    services: services.names,
    address: (service, port) => whileRunning('address', () => services.address(service, port)),
    url(service, port) {
      const address = whileRunning('url', () => services.address(service, port));
      return `http://${address.host}:${address.port}`;
    },
    exec: async (service, command) =>
      whileRunning('exec', () => services.exec(service, command)).catch(rethrow),
    logs: async (service) => whileRunning('logs', () => services.logs(service)).catch(rethrow),
    inject: async (fault) =>
      activeFault(
        await whileRunning('inject', () => faults.inject(fault)).catch(rethrow),
        faults,
        rethrow,
      ),
    stop,
    [Symbol.asyncDispose]: stop,
  };
}

function activeFault(
  fault: PlannedFault,
  faults: StackFaults,
  rethrow: (error: unknown) => never,
): ActiveFault {
  return {
    id: fault.id,
    heal: () => faults.heal(fault).catch(rethrow),
    async [Symbol.asyncDispose]() {
      const onError = faults.isHealed(fault) ? () => undefined : rethrow;
      await faults.heal(fault).catch(onError);
    },
  };
}
