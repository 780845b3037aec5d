// The driver of S3-compatible stores. Maintenance and advice cover MinIO and SeaweedFS.

import type { Links, ServerDriver } from 'ordeal';
import { Bucket } from './bucket.ts';
import { client } from './client.ts';
import { accessProblem } from './errors.ts';
import { heal, minioAdvice } from './minio.ts';
import { prepare, whyNotReady } from './prepare.ts';
import { seaweedAdvice, vacuum } from './seaweedfs.ts';
import { status, takesLogin } from './status.ts';

export const driver: ServerDriver<'set' | 'register'> = {
  client,
  status,
  async logIn(node, signal) {
    const answer = await status(node, signal);
    if (!takesLogin(answer)) return answer;
    // `prepare` reports any other error, with its text.
    await Bucket.use(node, (bucket) => bucket.exists(signal)).catch((error) => {
      if (accessProblem(error) !== null) throw error;
    });
    return answer;
  },
  whyNotReady,
  prepare,
  accessProblem,
  maintenance: {
    'heal-or-vacuum': async (node, signal) =>
      ((await isMinio(node, signal)) ? heal : vacuum)(node, signal),
  },
  advice: async (cluster, signal) =>
    ((await isMinio(cluster, signal)) ? minioAdvice : seaweedAdvice)(cluster, signal),
};

async function isMinio(node: Links, signal: AbortSignal): Promise<boolean> {
  return (await status(node, signal)).details.program === 'minio';
}
