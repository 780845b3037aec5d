// Plans a campaign that runs on other machines, for `submit` and `export`.

import { CapabilityError, UsageError } from '../../base/errors.ts';
import { sentenceList } from '../../base/text.ts';
import type { PodSettings, SubmittedProject } from '../../campaign/kubernetes/pod-settings.ts';
import { planCampaign, systemsIn } from '../../campaign/plan.ts';
import type { CampaignPlan } from '../../campaign/types.ts';
import { registryFor } from '../../registry/open.ts';
import { bundled } from '../../registry/registry.ts';
import { planContext } from '../campaign/spec.ts';
import type { ReporterChoice } from '../gate/options.ts';
import { describeProject, planningRegistry } from './project.ts';

export interface JobOptions extends PodSettings {
  readonly config: string | null;
  readonly out: string;
  readonly reporter?: readonly ReporterChoice[];
}

export interface PlannedJob {
  readonly plan: CampaignPlan;
  /** Null if the campaign needs no config. */
  readonly project: SubmittedProject | null;
}

/** Only Kubernetes runs the systems of a config. */
export async function planJob(
  target: 'kubernetes' | 'swarm' | 'slurm',
  path: string,
  version: string,
  { config, out, reporter = [], secret }: JobOptions,
): Promise<PlannedJob> {
  const { readCampaignFile } = await import('../../campaign/read-file.ts');
  const campaign = readCampaignFile(path);
  const systems = systemsIn(campaign);
  const registry =
    target === 'kubernetes' ? await registryFor(systems, config, { areJudged: true }) : bundled;
  const reports = reporter.flatMap((choice) => choice.path ?? []);
  const project = describeProject(registry, systems, [path, out, ...reports]);
  const context = planContext(version, planningRegistry(registry, project));
  // Slurm's shards run in this directory.
  const hasFiles = project !== null || target === 'slurm';
  const regressionObstacle = hasFiles ? undefined : "only a project's image has its file";
  const { plan } = planCampaign(campaign, {
    ...context,
    withRegressions: true,
    regressionObstacle,
  });
  if (project === null || project.variables.length === 0 || secret) return { plan, project };
  throw new UsageError({
    message: `${project.config} uses ${sentenceList(project.variables)}, and pods get variables only from a Secret`,
    hint: 'run `kubectl create secret generic NAME --from-env-file .env`, and pass --secret NAME',
  });
}

/** Throws a `CapabilityError` if a cell needs an engine that the user has not allowed. */
export function requireEngine(plan: CampaignPlan, path: string, settings: PodSettings): void {
  const deployed = plan.cells.find(({ spec }) => spec.runtime === 'kubernetes');
  if (deployed !== undefined) {
    throw new CapabilityError({
      message: `${path}: the cell ${deployed.id} deploys pods, which a submitted job cannot do`,
      hint: 'run this campaign with `ordeal campaign`, which uses your kubectl',
    });
  }
  const cell = plan.cells.find(({ spec }) => spec.runtime === 'docker');
  if (settings.privilegedEngine && cell === undefined) {
    throw new CapabilityError({
      message: '--privileged-engine: no cell of this campaign uses Docker',
      hint: 'omit it, so that the pods run without privileges',
    });
  }
  if (cell === undefined || settings.privilegedEngine) return;
  throw new CapabilityError({
    message: `${path}: the cell ${cell.id} needs Docker, which pods do not have`,
    hint: 'use the runtimes sim and process, or pass --privileged-engine docker:28-dind to add a privileged container, which has root access to its Kubernetes node',
  });
}
