systems:
  gitea:
    compose: ./compose.yaml
    nodes: [gitea, db]
    clientServices: [gitea]
    setup:
      - service: gitea
        command: gitea admin user create --admin --username tester --email tester@example.test --password test-4711
      - post: /api/v1/users/tester/tokens
        basicAuth: { user: tester, password: test-4711 }
        body: { name: test, scopes: [all] }
        capture: { token: $.sha1 }
      - { post: /api/v1/user/repos, body: { name: demo }, session: true }
      - { post: /api/v1/repos/tester/demo/labels, body: { name: bug, color: "#112233" }, session: true }
      - { post: /api/v1/repos/tester/demo/issues, body: { title: First }, session: true }
    session:
      headers: { Authorization: "token {token}" }
    actions:
      open:
        post: /api/v1/repos/tester/demo/issues
        body: { title: "{id}", body: Some text., labels: [1] }
      comment:
        post: /api/v1/repos/tester/demo/issues/1/comments
        body: { body: "{id}" }
    checks:
      opened-once:
        exactlyOnce: open
        sql: SELECT name FROM issue
      labeled:
        atLeastOnce: open
        sql: SELECT name FROM issue JOIN issue_label ON issue_id = issue.id
      commented-once:
        exactlyOnce: comment
        sql: SELECT content FROM comment WHERE type = 0
