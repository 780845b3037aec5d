const Redis = require('ioredis');
const serve = require('./serve.cjs');

const redis = new Redis({ host: 'redis', autoResendUnfulfilledCommands: false });
redis.on('error', console.error);

serve((id) => redis.sadd('orders', id));
