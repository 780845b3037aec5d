const { Sequelize } = require('sequelize');
const serve = require('./serve.cjs');

const db = new Sequelize('postgres://postgres:pw@db/postgres', {
  logging: false,
  dialectOptions: { query_timeout: 1000 },
});

serve((id) =>
  db.transaction(async (transaction) => {
    await db.query('INSERT INTO orders VALUES ($1)', { bind: [id], transaction });
    await db.query('INSERT INTO lines VALUES ($1)', { bind: [id], transaction });
  }),
);
