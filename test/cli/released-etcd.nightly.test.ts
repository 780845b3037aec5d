// The configs that the releases documented for a real etcd still pass.

import { it } from 'vitest';
import { ETCD_CONFIGS, expectPass, versionsOf } from '../support/released-configs.ts';
import { isThere } from '../support/requirements.ts';

const hasTools = ['etcd', 'python3'].every((name) => isThere(name, 'the released configs of etcd'));

it.runIf(hasTools).each(versionsOf(ETCD_CONFIGS))('$path of $release passes', expectPass);
