// An ordinary API test of the shop at ORDEAL_URL.

import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';

const { ORDEAL_URL, SHOP_PASSWORD } = process.env;
const headers = { 'Content-Type': 'application/json' };
const post = (path, body) =>
  fetch(ORDEAL_URL + path, { method: 'POST', headers, body: JSON.stringify(body) });

if (SHOP_PASSWORD) {
  const login = await post('/login', { password: SHOP_PASSWORD });
  headers.Authorization = `Bearer ${(await login.json()).token}`;
}

const order = await post('/orders', { id: randomUUID(), product: 'book', quantity: 2 });
assert.equal(order.status, 201);

const soldOut = await post('/orders', { id: randomUUID(), product: 'piano', quantity: 21 });
assert.equal(soldOut.status, 409);

console.log('The API test passed.');
