// Reads a database step for the given Compose services.

import { join } from 'node:path';
import { stringify } from 'yaml';
import { openProject } from '../../src/config/compose/open-project.ts';
import { readDatabaseStep } from '../../src/config/databases/read-database-step.ts';
import { composeTargets } from '../../src/config/rules/targets.ts';
import { ConfigVariables } from '../../src/config/variables.ts';
import { LocatedFile } from '../../src/yaml/located-file.ts';
import { LocatedValue } from '../../src/yaml/located-value.ts';
import { projectWith } from './project-files.ts';

export function projectOfServices(services) {
  return openProject(
    join(projectWith({ 'compose.yaml': stringify({ services }) }), 'compose.yaml'),
  );
}

export function databaseStep(step, services) {
  const at = new LocatedValue(new LocatedFile('ordeal.yaml', stringify(step)));
  return readDatabaseStep(at, {
    system: at,
    targets: composeTargets(at, projectOfServices(services)),
    variables: new ConfigVariables(projectWith({})),
    expectsNoRows: 'noRows' in step,
  });
}

/** A cluster in which every service has this address. */
export function clusterAt(address) {
  return { nodes: [], allNodes: [], address: () => address };
}
