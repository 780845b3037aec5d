systems:
  correct:
    compose: ./compose.yaml
    actions:
      atomic: { post: "/atomic/{id}" }
      logged: { post: "/logged/{id}" }
      list: { get: /posts }
  torn:
    compose: ./compose.yaml
    actions:
      torn: { post: "/torn/{id}" }
      unawaited: { post: "/unawaited/{id}" }
  reading:
    compose: ./compose.yaml
    actions:
      search: { post: "/search/{id}" }
      expired: { post: "/expired/{id}" }
      postponed: { post: "/postponed/{id}" }
  indirect:
    compose: ./compose.yaml
    actions:
      accepted: { post: "/accepted/{id}" }
      joined: { post: "/joined/{id}" }
      once: { post: "/once/{id}" }
      queued: { post: "/queued/{id}" }
  unwatched:
    compose: ./compose.yaml
    actions:
      batched: { post: "/batched/{id}" }
      metered: { post: "/metered/{id}" }
  broken:
    compose: ./compose.yaml
    actions:
      repeated: { post: "/repeated/{id}" }
      swallowed: { post: "/swallowed/{id}" }
      racy: { post: "/racy/{id}" }
      orphan: { post: "/orphan/{id}", reads: [{ get: /posts }] }
      leaky: { post: "/leaky/{id}" }
  hanging:
    compose: ./compose.yaml
    actions:
      locking: { post: "/locking/{id}", reads: [{ get: "/unlocked/{id}" }] }
  lingering:
    compose: ./compose.yaml
    actions:
      lingering: { post: "/lingering/{id}" }
  hidden:
    compose: ./compose.yaml
    setup: [{ post: /schedule }]
    actions:
      shared: { post: "/shared/{id}" }
      pausing: { post: "/pausing/{id}" }
      deferred: { post: "/deferred/{id}" }
      fragile: { post: "/fragile/{id}" }
  tolerant:
    compose: ./compose.yaml
    actions:
      deferred: { post: "/deferred/{id}", ok: [201, 500] }
      fragile: { post: "/fragile/{id}" }
      unimplemented: { post: /unimplemented, ok: [500] }
  impatient:
    compose: ./compose.yaml
    actions:
      impatient: { post: "/impatient/{id}" }
      crashing: { post: "/crashing/{id}" }
