// Prepares `ordeal submit kubernetes`.

import { CapabilityError, UsageError } from '../../base/errors.ts';
import { LIMITS } from '../../base/input/limits.ts';
import { readText } from '../../base/input/read-file.ts';
import { chooseCluster } from '../../campaign/kubernetes/cluster.ts';
import { SUBMISSION_LABEL } from '../../campaign/kubernetes/manifests.ts';
import { runOnKubernetes } from '../../campaign/kubernetes/submit.ts';
import { span } from '../../report/line.ts';
import { shellQuote } from '../../report/repeat-command.ts';
import type { Scheduler, SubmitRequest } from './scheduler.ts';

export async function prepareKubernetes({
  plan,
  path,
  options,
  output,
}: SubmitRequest): Promise<Scheduler> {
  const file = readText(path, LIMITS.configMap);
  const dockerCell = plan.cells.find(({ spec }) => spec.runtime === 'docker');
  if (dockerCell !== undefined) {
    throw new CapabilityError({
      message: `${path}: the cell ${dockerCell.id} needs Docker, which pods do not have`,
      hint: 'use the runtimes sim and process, or `ordeal submit swarm`',
    });
  }
  if (options.corpus?.includes('/')) {
    throw new UsageError({
      message: `--corpus: expected the name of a PersistentVolumeClaim, got '${options.corpus}'`,
      hint: 'create a claim that all pods can write to, or omit --corpus',
    });
  }
  const cluster = await chooseCluster(options);
  const { context, namespace, kubectl } = cluster;
  output.progress([span('dim', 'target '), `context ${context}, namespace ${namespace}`]);
  const job = {
    ...options,
    plan,
    file,
    together: options.together ?? options.shards,
    deadlineMs: options.deadline,
    pendingTimeoutMs: options.pendingTimeout,
  };
  return {
    listCommand: `kubectl get jobs -l ${SUBMISSION_LABEL} ${kubectl.flags.map(shellQuote).join(' ')}`,
    run: (submission) => runOnKubernetes(cluster, job, submission),
  };
}
