systems:
  wordpress:
    compose: ./compose.yaml
    nodes: [wordpress, db]
    clientServices: [wordpress]
    setup:
      - post: /wp-admin/install.php?step=2
        form:
          weblog_title: Demo
          user_name: tester
          admin_email: tester@example.test
          admin_password: test-4711
          admin_password2: test-4711
          blog_public: 0
        ok: { contains: Success! }
      - { post: /wp-login.php, form: { log: tester, pwd: test-4711 }, ok: 302 }
      - { get: "/wp-admin/admin-ajax.php?action=rest-nonce", capture: { nonce: { regex: '^(\w{10})$' } } }
      - post: /?rest_route=/wp/v2/users/me/application-passwords
        headers: { X-WP-Nonce: "{nonce}" }
        body: { name: test }
        capture: { password: $.password }
      - post: /?rest_route=/wp/v2/tags
        headers: { X-WP-Nonce: "{nonce}" }
        body: { name: news }
        capture: { tag: $.id }
    session:
      basicAuth: { user: tester, password: "{password}" }
    actions:
      publish:
        post: /?rest_route=/wp/v2/posts
        body: { title: "{id}", content: Some text., status: publish, tags: ["{tag}"] }
        ok: 201
      comment:
        post: /?rest_route=/wp/v2/comments
        body: { post: 1, content: "{id}" }
        ok: 201
    checks:
      published-once:
        exactlyOnce: publish
        sql: SELECT post_title FROM wp_posts WHERE post_type = 'post' AND post_status = 'publish'
      tagged:
        atLeastOnce: publish
        sql: >-
          SELECT post_title FROM wp_posts JOIN wp_term_relationships ON object_id = ID
          JOIN wp_term_taxonomy USING (term_taxonomy_id) WHERE taxonomy = 'post_tag'
      commented-once:
        exactlyOnce: comment
        sql: SELECT comment_content FROM wp_comments
