// Ends the JavaScript that a worker is running, but leaves the thread and its real event loop alive.
// Only the inspector can do that: the program could catch an exception.

import { isMainThread } from 'node:worker_threads';
import { UNWIND_KEY } from './protocol.ts';

/** The inspector stays connected until `wait` resolves. */
export async function interruptThread<Result>(
  threadId: number,
  wait: () => Promise<Result>,
): Promise<Result> {
  const session = new (await import('node:inspector')).Session();
  if (isMainThread) session.connect();
  else session.connectToMainThread();
  session.on('NodeWorker.attachedToWorker', ({ params: { sessionId, workerInfo } }) => {
    if (!workerInfo.title.startsWith(`[worker ${threadId}]`)) return;
    const expression = `process[Symbol.for('${UNWIND_KEY}')]()`;
    for (const request of [
      { id: 1, method: 'Runtime.evaluate', params: { expression } },
      { id: 2, method: 'Runtime.terminateExecution' },
    ]) {
      const message = JSON.stringify(request);
      session.post('NodeWorker.sendMessageToWorker', { sessionId, message });
    }
  });
  session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
  return wait().finally(() => session.disconnect());
}
