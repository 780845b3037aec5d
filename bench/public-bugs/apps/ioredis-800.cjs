const Redis = require('ioredis');
const serve = require('./serve.cjs');

const redis = new Redis({ host: 'redis' }).on('error', console.error);

serve(async (id) => {
  const results = await redis.multi().set(`order:${id}`, 'new').sadd('orders', id).exec();
  for (const [error] of results) if (error) throw error;
});
