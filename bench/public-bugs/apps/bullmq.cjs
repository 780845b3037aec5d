const { Queue, QueueScheduler, Worker } = require('bullmq');
const Redis = require('ioredis');
const serve = require('./serve.cjs');

const connection = { host: 'redis', maxRetriesPerRequest: null };
const redis = new Redis(connection).on('error', console.error);
const queue = new Queue('orders', { connection }).on('error', console.error);
const store = (job) => redis.sadd('orders', job.data.id);
new Worker('orders', store, { connection }).on('error', console.error);
// Version 1 needs this for delayed and stalled jobs.
if (QueueScheduler) new QueueScheduler('orders', { connection }).on('error', console.error);

const retries = { attempts: 100, backoff: { type: 'fixed', delay: 1000 } };
serve((id) => queue.add('order', { id }, { jobId: id, ...retries }));
