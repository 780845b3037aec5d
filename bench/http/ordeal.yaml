# One service, with both forms of HTTP client.
systems:
  mapping:
    node: { program: ./server.mjs, count: 1, ports: [8080] }
    client:
      http:
        register:
          read: { get: "/kv/{key}", value: $.value }
          write: { put: "/kv/{key}", body: { value: "{value}" } }
          cas: { put: "/kv/{key}", body: { from: "{from}", value: "{to}" }, fail: 409 }
  action:
    node: { program: ./server.mjs, count: 1, ports: [8080] }
    actions:
      order: { post: /orders, values: { amount: [1] }, body: { id: "{id}", amount: "{amount}" } }
    checks:
      total: { sum: order.amount, get: /orders, value: $.value }
