// The services of the gate's contract. `app` reports each of its results in the name of a call.

const { once } = require('node:events');
const http = require('node:http');
const net = require('node:net');

const { ID, DB, LIFE } = process.env;
const BIG_BYTES = 4 * 1024 * 1024;
const seen = [];

function serve(request, response) {
  const name = request.url.slice(1);
  if (!name.includes('/') && name !== 'seen') seen.push(name);
  if (name === 'open') http.createServer(serve).listen(4000, () => response.end('ok'));
  else if (name === 'big') request.pipe(response);
  else response.end(name === 'seen' ? seen.join('/') : 'ok');
}

function post(path, { port = 3000, body } = {}) {
  return new Promise((resolve) => {
    const options = { host: DB, port, path: `/${path}`, method: 'POST', agent: false };
    const request = http.request(options, async (response) => {
      const text = Buffer.concat(await response.toArray()).toString();
      resolve(response.statusCode === 200 ? text : 'error');
    });
    request.on('error', ({ code }) => resolve(code.toLowerCase())).end(body);
  });
}

async function untilServed(path) {
  while ((await post(path)) !== 'ok') await new Promise((resolve) => setTimeout(resolve, 50));
}

async function app() {
  if (LIFE === '1') process.exit(3);
  await untilServed('app/start');
  const report = (what, result) => post(`result/${what}/${result}`);
  for (const name of ['request', 'reply', 'fail', 'hold']) await report(name, await post(name));
  await report('closed', await post('early', { port: 4000 }));
  await post('open');
  await report('opened', await post('late', { port: 4000 }));
  const body = 'abcd'.repeat(BIG_BYTES / 4);
  await report('big', (await post('big', { body })) === body);
  const socket = net.connect(3000, DB).end('POST /forget HTTP/1.1\r\nHost: db\r\n\r\n');
  await once(socket, 'finish');
  socket.destroy();
  while (!(await post('seen')).includes('forget'));
  for (const name of (await post('seen')).split('/')) await report('seen', name);
  await post('app/done');
}

if (ID === 'job') void untilServed('job/migrate');
else http.createServer(serve).listen(3000);
if (ID === 'app') void app();
