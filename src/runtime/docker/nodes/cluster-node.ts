// What a cluster in containers asks of each of its nodes, whatever runs in them.

import type { JsonObject } from '../../../base/json.ts';
import type { ControlGroup } from '../../host/with-pressure.ts';
import type { DataFile } from '../../observation/data-files.ts';
import type { NodeLog } from '../../observation/node-log.ts';
import type { SandboxedNode } from '../../sandbox/abilities/processes.ts';
import type { Sandbox } from './sandbox.ts';

export interface ClusterNode extends SandboxedNode {
  readonly id: string;
  readonly sandbox: Sandbox;
  readonly log: NodeLog;
  /** That of its first process. */
  readonly controlGroup: ControlGroup;
  /** What is worth knowing of it afterwards. */
  readonly facts: JsonObject;
  /** Kills the node, so that its files do not change while they are read. */
  dataFiles(): AsyncIterable<DataFile>;
  /** Stops talking to it; its containers are removed and its log is closed elsewhere. */
  close(): void;
}
