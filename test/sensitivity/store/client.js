// The store's client as a separate process. The test copies the client kit next to this file.

import { Fail, serve } from './ordeal-client.mjs';

function classify(error) {
  throw [405, 421, 503].includes(error.status) ? new Fail(error.body) : error;
}

serve(({ request }) => {
  const read = (key) => request('GET', `/lists/${key}`).catch(classify);
  const add = async (key, value) => {
    await request('POST', `/lists/${key}/${value}`).catch(classify);
  };
  return { read, add, append: add };
});
