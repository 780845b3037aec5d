// Describes a pod that serves Ordeal's clients, but is not ready, as an obstacle to recovery.

import type { UnreadyPod } from '../../runtime/abilities/orchestrator.ts';
import type { Obstacle } from './service.ts';

export async function unreadyPodObstacle(pod: UnreadyPod): Promise<Obstacle> {
  const { node, text } = pod;
  const warning = await pod.lastWarning();
  return {
    ...{ kind: 'not-recovered', isCertain: true, isUnreadyPod: true, ops: [], node },
    text: warning === undefined ? text : `${text}; its last warning: ${warning}`,
  };
}
