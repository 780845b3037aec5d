systems:
  broken:
    compose: ./compose.yaml
    clientServices: [app]
    actions:
      transfer:
        steps: [{ post: "/open/{id}" }, { post: "/transfer/{id}" }]
      gift: { post: "/gift/{id}" }
      reset:
        steps: [{ post: "/open/{id}" }, { post: "/reset/{id}" }]
        reads: [{ get: "/balance/{id}" }]
  correct:
    compose: ./compose.yaml
    clientServices: [app]
    actions:
      transfer:
        steps: [{ post: "/open/{id}" }, { post: "/atomic-transfer/{id}" }]
      gift: { post: "/keyed-gift/{id}" }
      reset:
        steps: [{ post: "/open/{id}" }, { post: "/strict-reset/{id}" }]
        reads: [{ get: "/balance/{id}" }]
  disturbed:
    compose: ./compose.yaml
    clientServices: [app]
    actions:
      ensure:
        steps: [{ post: "/ensure/{id}" }]
        reads: [{ get: "/ensure/{id}" }]
      reset:
        steps: [{ post: "/open/{id}" }, { post: "/checked-reset/{id}" }]
        reads: [{ get: "/balance/{id}" }]
  outbox:
    compose: ./compose.yaml
    clientServices: [app]
    setup: [{ post: /work }]
    actions:
      enqueue: { post: "/enqueue/{id}" }
  fee-doubled:
    compose: ./compose.yaml
    clientServices: [app]
    actions:
      withdraw:
        steps: [{ post: "/open/{id}" }, { post: "/withdraw/{id}" }]
  fee-checked:
    compose: ./compose.yaml
    clientServices: [app]
    actions:
      withdraw:
        steps: [{ post: "/open/{id}" }, { post: "/checked-withdraw/{id}" }]
  fee-refunded:
    compose: ./compose.yaml
    clientServices: [app]
    actions:
      withdraw:
        steps: [{ post: "/open/{id}" }, { post: "/refunded-withdraw/{id}" }]
  fee-generous:
    compose: ./compose.yaml
    clientServices: [app]
    actions:
      withdraw:
        steps: [{ post: "/open/{id}" }, { post: "/generous-withdraw/{id}" }]
