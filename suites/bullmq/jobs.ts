// What queues of jobs have in common, whatever keeps them.

/** How long a job is worked on. */
export const WORK_MS = 100;

/** An option of the system. */
export const DELIVERED = {
  name: 'delivered',
  summary: 'when a job counts as delivered: once completed, or once a worker ran it',
  default: 'completed',
  choices: ['completed', 'worked'],
} as const;
