// The parts of a system that the readers of its steps need.

import type { StepRole } from '../../clients/steps/step.ts';
import type { LocatedValue } from '../../yaml/located-value.ts';
import type { RuleTargets } from '../rules/targets.ts';
import type { ConfigVariables } from '../variables.ts';

export interface SystemContext {
  readonly system: LocatedValue;
  readonly targets: RuleTargets;
  readonly folder: string;
  readonly variables: ConfigVariables;
  /** The names of the system's options. */
  readonly options: readonly string[];
  /** The names that the session captures; null without a session. */
  readonly sessionNames: readonly string[] | null;
  /** The placeholders that are defined at this point. */
  readonly names: readonly string[];
}

export interface StepContext extends SystemContext {
  readonly role: StepRole;
  /** Whether an empty result would pass, so that it must not come from a misspelt name. */
  readonly expectsNoRows?: boolean;
}
