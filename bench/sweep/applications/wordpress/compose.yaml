# WordPress on MariaDB, without requests to the internet.
services:
  wordpress:
    image: ${WORDPRESS_IMAGE}
    restart: always
    expose: [80]
    environment:
      WORDPRESS_DB_HOST: db
      WORDPRESS_DB_NAME: wordpress
      WORDPRESS_DB_USER: wordpress
      WORDPRESS_DB_PASSWORD: example
      WORDPRESS_CONFIG_EXTRA: |
        define('WP_HOME', 'http://localhost');
        define('WP_SITEURL', 'http://localhost');
        define('WP_ENVIRONMENT_TYPE', 'local'); // allows application passwords without TLS
        define('WP_HTTP_BLOCK_EXTERNAL', true);
        define('DISABLE_WP_CRON', true); // its jobs check for updates and send pings
    volumes: ["html:/var/www/html"]
    depends_on:
      db: { condition: service_healthy }
  db:
    image: ${MARIADB_IMAGE}
    environment:
      MARIADB_DATABASE: wordpress
      MARIADB_USER: wordpress
      MARIADB_PASSWORD: example
      MARIADB_ROOT_PASSWORD: example
    volumes: ["db:/var/lib/mysql"]
    healthcheck:
      test: [CMD, mariadb-admin, ping, -h, 127.0.0.1, -pexample]
      interval: 1s
      retries: 60

volumes:
  html:
  db:
