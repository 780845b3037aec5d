// Runs on the router, because only a local connection may create the first user.
if (!db.auth(user, pwd)) {
  db.createUser({ user, pwd, roles: ['root'] });
  db.auth(user, pwd);
}
const shards = ['west/west-1:27018', 'east/east-1:27018,east-2:27018,east-3:27018'];
const added = db.adminCommand({ listShards: 1 }).shards.length;
quit(shards.slice(added).every((shard) => sh.addShard(shard).ok) ? 0 : 1);
