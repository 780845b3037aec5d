// What `ordeal doctor` does: what this machine can do, what it cannot, and what to do about that.

import { chancesOf } from '../../faults/possible.ts';
import { systemNamed } from '../../registry/named.ts';
import { nodeKindOf } from '../../registry/node-kind.ts';
import { registryFor } from '../../registry/open.ts';
import type { Line, Style } from '../../report/line.ts';
import { span } from '../../report/line.ts';
import { chooseRuntime } from '../../runtime/choose-runtime.ts';
import { triedCapabilities } from '../../runtime/disk/capabilities.ts';
import { checkDocker } from '../../runtime/docker/doctor.ts';
import type { DoctorCheck } from '../../runtime/host/doctor-check.ts';
import {
  checkServerClocks,
  checkServerStorage,
  checkServers,
  checkTracer,
} from '../../runtime/process/doctor.ts';
import type { CommandContext } from '../command.ts';
import { continueInside } from '../continue-inside.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { checkDisk, checkNode, checkProcessRuntime } from '../host-checks.ts';

const styles: Readonly<Record<DoctorCheck['state'], Style>> = {
  ok: 'valid',
  limited: 'unknown',
  failed: 'invalid',
};

export async function run(
  { output }: CommandContext,
  _operands: readonly string[],
  options: {
    readonly json: boolean;
    readonly system: string | null;
    readonly config: string | null;
  },
): Promise<ExitCode> {
  if (options.system !== null) return faultsOf(output, options.system, options);
  const checks: readonly DoctorCheck[] = [
    checkNode(process.version),
    checkDisk(process.cwd()),
    await checkProcessRuntime(),
    await checkServers(),
    await checkServerStorage(),
    await checkServerClocks(),
    await checkTracer(),
    ...(await checkDocker({ progress: (text) => output.progress([span('dim', text)]) })),
  ];
  const exitCode = checks.some((check) => check.state === 'failed')
    ? exitCodes.harness
    : exitCodes.valid;
  if (options.json) output.json({ exitCode, checks });
  else output.result(checks.flatMap(checkLines));
  return exitCode;
}

/** Which faults are possible for a system where it would run, and why the others are not. */
async function faultsOf(
  output: CommandContext['output'],
  name: string,
  { config, json }: { readonly config: string | null; readonly json: boolean },
): Promise<ExitCode> {
  const system = systemNamed(name, await registryFor([name], config));
  const { runtime } = await chooseRuntime('auto', [nodeKindOf(system)], {
    progress: (text) => output.progress([span('dim', text)]),
    continueInside,
  });
  const capabilities = await triedCapabilities(runtime, nodeKindOf(system));
  const faults = chancesOf(system, capabilities);
  if (json) output.json({ exitCode: exitCodes.valid, runtime: runtime.name, faults });
  else {
    output.result([
      [`Faults for ${name} on ${runtime.name}:`],
      ...faults.flatMap(({ name: fault, obstacle }) =>
        checkLines(
          obstacle === null
            ? { name: fault, state: 'ok', text: 'supported' }
            : { name: fault, state: 'limited', text: obstacle.reason, remedy: obstacle.remedy },
        ),
      ),
    ]);
  }
  return exitCodes.valid;
}

function checkLines(check: DoctorCheck): Line[] {
  const line: Line = [
    span(styles[check.state], check.state.padEnd(8)),
    ` ${check.name}: ${check.text}`,
  ];
  if (check.state === 'ok') return [line];
  return [line, [span('dim', `${' '.repeat(9)}remedy: `), check.remedy]];
}
