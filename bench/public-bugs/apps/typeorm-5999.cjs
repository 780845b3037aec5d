const { createConnection } = require('typeorm');
const serve = require('./serve.cjs');

createConnection({ type: 'postgres', url: 'postgres://postgres:pw@db/postgres' }).then((db) =>
  serve((id) =>
    db.transaction(async (manager) => {
      await manager.query('INSERT INTO orders VALUES ($1)', [id]);
      await (await fetch('http://prices/quote')).text();
      await manager.query('INSERT INTO lines VALUES ($1)', [id]);
    }),
  ),
);
