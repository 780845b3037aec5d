// What a simulation is made with.

import type { Random } from '../../base/random.ts';
import type { OpenImage } from '../deployment/image-files.ts';
import type { MessageFate } from '../observation/message-trace.ts';
import type { RecordCall } from '../observation/program-calls.ts';
import type { InspectorOptions } from './nodejs/types.ts';
import type { SimProfile } from './profile.ts';

export interface SimOptions {
  /** Absent: `DEFAULT_SIM_PROFILE`. */
  readonly profile?: SimProfile;
  /** Keeps the nodes' logs and writes them to the run's folder on `stop()`. */
  readonly keepLogs?: boolean;
  /** False where nobody will ask for metrics: then hosts do not time answers and syncs. */
  readonly measures?: boolean;
  /** Where the world and the nodes draw from; absent: from the seed's own streams. */
  readonly random?: Random;
  /** To be done before anything else that happens at their time. */
  readonly appointments?: readonly Appointment[];
  readonly fates?: readonly MessageFate[];
  /** Provides the files of built images. Without it, programs run from the project's files. */
  readonly openImage?: OpenImage;
  /** Receives the calls of Node.js servers with their source lines. It slows them down. */
  readonly onCall?: RecordCall | undefined;
  /** Lets a debugger attach to the Node.js program of one node. */
  readonly inspect?: (InspectorOptions & { readonly node: string }) | undefined;
}

export interface Appointment {
  /** Nanoseconds since the start of the run. */
  readonly at: number;
  readonly act: () => void;
}
