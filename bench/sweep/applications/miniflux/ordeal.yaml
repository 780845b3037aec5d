systems:
  miniflux:
    compose: ./compose.yaml
    nodes: [miniflux, db]
    clientServices: [miniflux]
    stubs:
      news:
        replies:
          GET /feeds/{feed}:
            headers: { Content-Type: application/rss+xml }
            body: >-
              <rss version="2.0"><channel><title>{path.feed}</title><link>http://news/</link>
              <item><title>One</title><link>http://news/{path.feed}/1</link></item>
              <item><title>Two</title><link>http://news/{path.feed}/2</link></item>
              </channel></rss>
          GET /favicon.ico: { headers: { Content-Type: image/x-icon }, body: icon }
          GET /: { headers: { Content-Type: text/html }, body: <title>News</title> }
    session:
      basicAuth: { user: tester, password: test-4711 }
    actions:
      subscribe:
        post: /v1/feeds
        body: { feed_url: "http://news/feeds/{id}", category_id: 1 }
      add-category:
        post: /v1/categories
        body: { title: "{id}" }
    checks:
      subscribed-once:
        exactlyOnce: subscribe
        sql: SELECT title FROM feeds
      has-entries:
        atLeastOnce: subscribe
        sql: SELECT title FROM feeds WHERE (SELECT count(*) FROM entries WHERE feed_id = feeds.id) = 2
      added-once:
        exactlyOnce: add-category
        get: /v1/categories
        value: $[*].title
