// Prepares `ordeal submit swarm`: builds the image, and loads it into the other engines.

import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { hostTimestamp } from '../../base/clock.ts';
import { HarnessError, UsageError } from '../../base/errors.ts';
import { subnetEnvironment } from '../../base/host/subnet-range.ts';
import { shardArguments } from '../../campaign/shard.ts';
import { runSwarmJob, type SwarmJob } from '../../campaign/submit-swarm.ts';
import {
  type Engine,
  explainFailure,
  findEngine,
  openEngine,
} from '../../runtime/docker/engine/engine.ts';
import { listEngineAddresses } from '../../runtime/docker/engine/engine-address.ts';
import { BASE_IMAGE_VARIABLE } from '../../runtime/docker/images/base-image.ts';
import { copyImages, ensureHarnessImage } from '../../runtime/docker/images/harness-image.ts';
import { isSwarmManager, type Mount, notAManager } from '../../runtime/docker/swarm-job.ts';
import type { Scheduler, SubmitRequest } from './scheduler.ts';

export async function prepareSwarm({
  plan,
  path,
  options,
  note,
}: SubmitRequest): Promise<Scheduler> {
  const subnet = subnetEnvironment();
  const search = await findEngine();
  if (!search.found) throw new HarnessError({ message: search.reason, hint: search.remedy });
  const { engine } = search;
  if (!(await isSwarmManager(engine))) throw notAManager(engine);
  const image = await ensureHarnessImage(engine, path, note);
  for (const address of options.engines) {
    note(`loading the images into the engine at ${address}`);
    await copyImages(engine, await engineAt(address), [image.baseTag, image.tag]);
  }
  const stamp = hostTimestamp().replaceAll(/[^0-9]/g, '');
  const corpus = options.corpus === null ? null : CORPUS;
  const job: SwarmJob = {
    name: `ordeal-${plan.name.replaceAll(/[^A-Za-z0-9-]/g, '-')}-${stamp}`,
    image: image.tag,
    command: [...image.entry, ...shardArguments(image.file, { corpus, submittedPlan: plan.hash })],
    env: {
      ORDEAL_SLOT: '{{.Task.Slot}}',
      ORDEAL_SHARDS: String(options.shards),
      [BASE_IMAGE_VARIABLE]: image.baseTag,
      NO_COLOR: '1',
      ...subnet,
    },
    mounts: options.corpus === null ? [] : [mountOf(options.corpus)],
    shards: options.shards,
    together: options.together ?? options.shards,
    attemptsMax: options.attempts,
    deadlineMs: options.deadline,
  };
  return {
    listCommand: 'docker service ls',
    run: (submission) => runSwarmJob(engine, job, submission),
  };
}

/** Where tasks find the corpus. */
const CORPUS = '/corpus';

/** As for `docker run -v`: a path is a folder of every node, a name is a volume. */
function mountOf(corpus: string): Mount {
  return corpus.includes('/')
    ? { Type: 'bind', Source: resolve(corpus), Target: CORPUS }
    : { Type: 'volume', Source: corpus, Target: CORPUS };
}

async function engineAt(url: string): Promise<Engine> {
  const search = listEngineAddresses({
    variables: { ...process.env, DOCKER_HOST: url },
    homeDirectory: homedir(),
    platform: process.platform,
    userId: null,
  });
  const [address] = search.kind === 'addresses' ? search.addresses : [];
  if (address !== undefined) {
    return await openEngine(address).catch((cause: unknown) => {
      const { reason, remedy } = explainFailure({ ...address, source: '--engines' }, cause);
      throw new HarnessError({ message: reason, hint: remedy, cause });
    });
  }
  throw new UsageError({
    message: `--engines: '${url}' is not a valid Docker engine address`,
    hint: 'expected unix:///path, tcp://host:port or ssh://user@host',
  });
}
