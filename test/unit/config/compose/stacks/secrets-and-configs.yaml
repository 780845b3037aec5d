# nodes: db1 db2
services:
  db1: &db
    image: mariadb:11
    environment: { MARIADB_ROOT_PASSWORD_FILE: /run/secrets/password }
    secrets: [password]
    configs: [{ source: settings, target: /etc/mysql/conf.d/own.cnf }]
    ulimits: { nofile: 65536 }
    cap_add: [SYS_NICE]
  db2:
    <<: *db
secrets: { password: { file: ./password.txt } }
configs: { settings: { file: ./own.cnf } }
