// Initiates the replica set, and adds two users with few rights.
rs.initiate({
  _id: 'catalog',
  writeConcernMajorityJournalDefault: journaled,
  members: [
    { _id: 0, host: 'docs-a:27117' },
    { _id: 1, host: 'docs-b:27117' },
    { _id: 2, host: 'docs-c:27117' },
  ],
});
db.adminCommand({ replSetStepUp: 1 });
for (const role of ['read', 'readWrite']) {
  const accounts = db.getSiblingDB('accounts');
  if (!accounts.getUser(role))
    accounts.createUser({ user: role, pwd: 'twig-7-brown', roles: [{ role, db: 'ordeal' }] });
}
