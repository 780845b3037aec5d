bootstrap:
  dcs:
    synchronous_mode: false # the default
