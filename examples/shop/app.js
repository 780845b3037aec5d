// The order service. POST /orders takes the products from the stock, charges the customer, and has
// the mailer send a confirmation. Clients may repeat a request with the same id.

import { setTimeout as sleep } from 'node:timers/promises';
import { chargeByTrigger, migrate, pool, transaction } from './database.js';
import { isAuthorized, logIn } from './login.js';
import { serve } from './serve.js';

const BUGS = [
  'none',
  'ignored-error',
  'double-charge',
  'lost-update',
  'lost-message',
  'bad-migration',
];
const bug = process.env.SHOP_BUG ?? 'none';
if (!BUGS.includes(bug))
  throw new Error(`SHOP_BUG: expected one of ${BUGS.join(', ')}, got ${bug}`);
const isVersion2 = process.env.SHOP_VERSION === '2';

async function placeOrder(db, { id, product, quantity }) {
  const { rowCount: isNew } = await db.query(
    isVersion2
      ? 'INSERT INTO orders VALUES ($1, $2, $3, 999) ON CONFLICT DO NOTHING'
      : 'INSERT INTO orders VALUES ($1, $2, $3) ON CONFLICT DO NOTHING',
    [id, product, quantity],
  );
  if (isNew && !(await takeStock(db, product, quantity))) {
    await db.query('DELETE FROM orders WHERE id = $1', [id]);
    return 409;
  }
  // The bug: a repeated request is recognised, but charged again.
  if (isNew ? !isVersion2 : bug === 'double-charge') {
    await db.query('INSERT INTO charges VALUES ($1, $2)', [id, quantity * 999]);
  }
  if (isNew && bug !== 'lost-message') await db.query('INSERT INTO outbox VALUES ($1)', [id]);
  return 201;
}

async function takeStock(db, product, quantity) {
  if (bug === 'lost-update') {
    // The bug: another transaction may change the stock between the read and the write.
    const { rows } = await db.query('SELECT stock FROM products WHERE name = $1', [product]);
    const left = (rows[0]?.stock ?? 0) - quantity;
    if (left >= 0)
      await db.query('UPDATE products SET stock = $2 WHERE name = $1', [product, left]);
    return left >= 0;
  }
  const { rowCount } = await db.query(
    'UPDATE products SET stock = stock - $2 WHERE name = $1 AND stock >= $2',
    [product, quantity],
  );
  return rowCount === 1;
}

async function publish(orders) {
  const response = await fetch(`${process.env.MAILER_URL}/confirmations`, {
    method: 'POST',
    body: JSON.stringify({ orders }),
    signal: AbortSignal.timeout(1000),
  });
  if (!response.ok) throw new Error(`the mailer answered ${response.status}`);
}

/** Publishes what was committed to the outbox, until the mailer has acknowledged it. */
async function drainOutbox() {
  const { rows } = await pool.query('SELECT order_id FROM outbox LIMIT 1000');
  const orders = rows.map((row) => row.order_id);
  if (orders.length === 0) return;
  await publish(orders);
  await pool.query('DELETE FROM outbox WHERE order_id = ANY($1)', [orders]);
}

const logError = (error) => console.error(`publish: ${error.message}`);

await migrate();
if (isVersion2) {
  // The bug: with a default price, the trigger also charges the orders of version 1 replicas.
  await migrate(chargeByTrigger(bug === 'bad-migration' ? 'int NOT NULL DEFAULT 999' : 'int'));
}

async function postOrder(order, headers) {
  if (!isAuthorized(headers)) return { status: 401 };
  const status = await transaction((db) => placeOrder(db, order)).catch((error) => {
    // The bug: every database error is taken for a repeated order.
    if (bug === 'ignored-error') return 201;
    throw error;
  });
  // The bug: without the outbox, a failure after the commit loses the message.
  if (status === 201 && bug === 'lost-message') publish([order.id]).catch(logError);
  return { status };
}

serve(3000, { '/login': logIn, '/orders': postOrder });

for (;;) {
  await drainOutbox().catch(logError);
  await sleep(200);
}
