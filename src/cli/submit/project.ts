// Describes a user's project for the pods of a campaign, and checks that a pod has the same one.

import { fstatSync, lstatSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import { sentenceList } from '../../base/text.ts';
import type { SubmittedProject } from '../../campaign/kubernetes/pod-settings.ts';
import { yamlPaths } from '../../config/find-config.ts';
import { findSystem, projectFolder, type Registry } from '../../registry/registry.ts';
import { runDefaults } from '../../run/defaults.ts';
import { parseStoredJson } from '../../run/stored/stored-json.ts';
import { neededVariables, type UsedVariable } from '../../system/variables.ts';
import { hashProject, projectPath } from './project-files.ts';

/** Null without a config. The `unrelated` files may differ from those in the image. */
export function describeProject(
  registry: Registry,
  systems: readonly string[],
  unrelated: readonly string[],
): SubmittedProject | null {
  if (registry.config === null) return null;
  const configs = yamlPaths(registry.config.path);
  const outside = [...configs, projectFolder(registry)].find((path) => projectPath(path) === null);
  if (outside !== undefined) {
    throw new UsageError({
      message: `${outside} is outside the working directory`,
      hint: "run this command in the directory from which you build the project's image",
    });
  }
  const skipped = [runDefaults.out, ...unrelated, ...redirectedOutput()].flatMap(
    (path) => projectPath(path) ?? [],
  );
  const used = systems.flatMap((name) => findSystem(name, registry)?.variables?.() ?? []);
  return {
    config: configs.map(projectPath).join(),
    variables: neededVariables(used),
    skipped,
    digests: hashProject(skipped),
  };
}

/** Such as `job.yaml` in `ordeal export kubernetes FILE > job.yaml`. */
function redirectedOutput(): readonly string[] {
  const streams = [1, 2].map((descriptor) => fstatSync(descriptor));
  return readdirSync('.').filter((name) => {
    const { dev, ino } = lstatSync(name);
    return streams.some((stream) => stream.dev === dev && stream.ino === ino);
  });
}

/** Reads the description in a pod's ConfigMap, and checks the pod against it. */
export function openProject(path: string): SubmittedProject {
  const project = parseStoredJson(path) as SubmittedProject | null;
  if (!(project?.config && project.variables && project.skipped && project.digests)) {
    const message = `--submitted-project: ${path} was not written by ordeal submit or ordeal export`;
    throw new UsageError({ message, hint: 'omit it' });
  }
  requireProject(project);
  return project;
}

/** Throws a `UsageError` if this pod would test something other than the submitted project. */
function requireProject({ config, variables, skipped, digests }: SubmittedProject): void {
  const found = hashProject(skipped);
  const differing = Object.keys({ ...digests, ...found }).filter(
    (name) => found[name] !== digests[name],
  );
  if (differing.length > 0) {
    throw new UsageError({
      message: `the files in ${process.cwd()} differ from the local project: ${differing.sort().join(', ')}`,
      hint: "rebuild the project's image and pass its new tag with --image; list unrelated files in .dockerignore",
    });
  }
  for (const path of ['.env', ...yamlPaths(config).map((file) => join(dirname(file), '.env'))]) {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (!stats?.isFile() || stats.size === 0) continue;
    throw new UsageError({
      message: `the image contains ${path}`,
      hint: 'add **/.env to .dockerignore, rebuild the image, and pass the variables with --secret',
    });
  }
  const missing = variables.filter((name) => process.env[name] === undefined);
  if (missing.length === 0) return;
  throw new UsageError({
    message: `the config uses ${sentenceList(missing)}, which the pod's environment does not set`,
    hint: 'add each variable to the Secret that --secret names',
  });
}

/**
 * A registry for planning only. A plan names the variables that are set, and must be the same in a
 * pod, which has the Secret, and on the user's machine, which does not.
 */
export function planningRegistry(registry: Registry, project: SubmittedProject | null): Registry {
  if (project === null) return registry;
  const systems = [...registry.systems].map(([key, system]) => {
    const variables = (): readonly UsedVariable[] =>
      (system.variables?.() ?? [])
        .filter(({ name }) => project.variables.includes(name))
        .map((variable) => ({ ...variable, value: '' }));
    return [key, { ...system, variables }] as const;
  });
  return { ...registry, systems: new Map(systems) };
}
