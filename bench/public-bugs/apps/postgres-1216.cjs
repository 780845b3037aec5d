const serve = require('./serve.cjs');

import('postgres').then(({ default: postgres }) => {
  const sql = postgres('postgres://postgres:pw@db/postgres');
  serve((id) =>
    sql.begin(async (tx) => {
      await tx`INSERT INTO orders VALUES (${id})`;
      await (await fetch('http://prices/quote')).text();
      await tx`INSERT INTO lines VALUES (${id})`;
    }),
  );
});
