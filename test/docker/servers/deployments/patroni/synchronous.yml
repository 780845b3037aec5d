bootstrap:
  dcs:
    synchronous_mode: true
    synchronous_mode_strict: true
    synchronous_node_count: 2 # either standby can take over; Patroni lowers it while one is away
