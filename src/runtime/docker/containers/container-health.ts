// Runs the health check of a container, and recognises the temporary server of a database image.

import { hostMonotonicMs } from '../../../base/clock.ts';
import { InputError, messageOf } from '../../../base/errors.ts';
import type { Secrets } from '../../../base/secrets/secrets.ts';
import { clip, sanitize } from '../../../base/text.ts';
import type { NodeId } from '../../../node/types.ts';
import { CommandExitError } from '../../../system/explain-command.ts';
import type { HealthProbe, HealthProblem } from '../../lifecycle/health-monitor.ts';
import { SOCKET_PATHS } from '../../sandbox/accepted-connections.ts';
import type { Agent } from '../../sandbox/agent.ts';
import { parseListeningPorts } from '../../sandbox/listening-ports.ts';
import { PROBE_PORT } from '../../sandbox/prober.ts';
import type { ImageHealth } from '../images/image-health.ts';
import type { NodeContainer } from '../nodes/node-container.ts';

const QUOTED = { lines: 3, length: 300 };
/** A command in a container costs far more than reading its ports, so it runs less often. */
const PROCESS_LIST = { everyMs: 2_000, timeoutMs: 30_000 };
const LIST_PROCESSES = ['/bin/sh', '-c', 'cat /proc/[0-9]*/cmdline; true'];
/**
 * The official script initializes only if its first argument is the server or a flag. With
 * `init: true`, its name stays in the arguments of PID 1, after `--`.
 */
const ENTRY_POINT =
  /(?<!\0--)\0[\w./-]*docker-entrypoint\.sh\0(-|[\w./-]*(postgres|mysqld|mariadbd|mongod)\0)/;

export interface ContainerHealthParts {
  readonly id: NodeId;
  /** The service's own command; see `ServerProcess.healthcheck`. */
  readonly command: readonly string[] | undefined;
  readonly image: ImageHealth;
  readonly hasPorts: boolean;
  readonly agent: Pick<Agent, 'read'>;
  readonly secrets: Secrets | undefined;
  container(): Pick<NodeContainer, 'execute' | 'isUp'>;
}

export function containerHealth(parts: ContainerHealthParts): HealthProbe {
  const { image, command = image.command } = parts;
  return {
    hasCheck: command.length > 0,
    isCostly: true,
    imageTiming: image.timing,
    check: (timeoutMs) => runCheck(parts, command, timeoutMs),
    isInitializing: image.hasTemporaryServer ? watchInitialization(parts) : undefined,
    isUnreachable: async () => parts.hasPorts && !(await isListening(parts)),
  };
}

async function runCheck(
  { id, container, secrets }: ContainerHealthParts,
  command: readonly string[],
  timeoutMs: number,
): Promise<HealthProblem | null> {
  if (command.length === 0) {
    throw new InputError({
      message: `other services wait for ${id} to be healthy, but it has no health check`,
      hint: 'add a health check, or use the condition service_started',
    });
  }
  // A secret that has been clipped could no longer be recognised.
  const redact = (text: string): string => secrets?.redact(text) ?? text;
  const quote = (text: string): string => clip(sanitize(text), QUOTED.length);
  const words = redact(command.join(' ')).replace(/^\/bin\/sh -c /, '');
  const check = `its health check \`${quote(words.trim())}\``;
  const signal = AbortSignal.timeout(Math.ceil(timeoutMs));
  let stderr = '';
  try {
    await container().execute(command, signal, (text) => {
      stderr = text;
    });
    return null;
  } catch (error) {
    if (error instanceof CommandExitError) {
      const lines = redact(`${error.stdout}\n${stderr}`).match(/\S.*/g);
      const output = lines
        ? `: ${quote(lines.slice(-QUOTED.lines).join(' | '))}`
        : ' and no output';
      return { kind: 'failed', text: `${check} exited with code ${error.exitCode}${output}` };
    }
    return signal.aborted
      ? { kind: 'timeout', text: `${check} did not exit within ${timeoutMs / 1_000} s` }
      : { kind: 'failed', text: `${check} could not run: ${messageOf(error)}` };
  }
}

/**
 * The temporary server listens only on a Unix socket or on loopback. So may the final one, but
 * that replaces the entry point's process.
 */
function watchInitialization(parts: ContainerHealthParts): () => Promise<boolean> {
  let isOver = false;
  let listedAtMs = hostMonotonicMs();
  return async () => {
    isOver ||= await isListening(parts);
    if (!isOver && hostMonotonicMs() - listedAtMs >= PROCESS_LIST.everyMs) {
      isOver = !(await mayRunEntryPoint(parts));
      listedAtMs = hostMonotonicMs();
    }
    return !isOver;
  };
}

function mayRunEntryPoint({ container }: ContainerHealthParts): Promise<boolean> {
  const signal = AbortSignal.timeout(PROCESS_LIST.timeoutMs);
  return container()
    .execute(LIST_PROCESSES, signal)
    .then(
      ({ stdout }) => showsEntryPoint(stdout),
      () => signal.aborted || !container().isUp,
    );
}

/** `commandLines` is the output of `LIST_PROCESSES`. */
export function showsEntryPoint(commandLines: string): boolean {
  return ENTRY_POINT.test(commandLines);
}

async function isListening({ agent }: ContainerHealthParts): Promise<boolean> {
  // A kernel without IPv6 lacks one of the tables.
  const tables = await Promise.all(SOCKET_PATHS.map((path) => agent.read(path).catch(() => '')));
  return parseListeningPorts(tables.join('\n')).some((port) => port !== PROBE_PORT);
}
