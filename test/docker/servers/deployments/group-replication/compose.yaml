# MySQL Group Replication with a single primary. A job forms the group once.
x-member: &member
  image: ordeal-stand-in/servers/mysql
  pull_policy: never
  restart: unless-stopped
  environment:
    MYSQL_ROOT_PASSWORD: quay-root-secret
  volumes:
    - /var/lib/mysql
    - ./group.cnf:/etc/mysql/conf.d/group.cnf:ro

services:
  quay1:
    <<: *member
    command:
      - --server-id=1
      - --report-host=quay1
      - --loose-group-replication-local-address=quay1:33061
      - --loose-group-replication-consistency=${CONSISTENCY:-BEFORE}
  quay2:
    <<: *member
    command:
      - --server-id=2
      - --report-host=quay2
      - --loose-group-replication-local-address=quay2:33061
      - --loose-group-replication-consistency=${CONSISTENCY:-BEFORE}
  quay3:
    <<: *member
    command:
      - --server-id=3
      - --report-host=quay3
      - --loose-group-replication-local-address=quay3:33061
      - --loose-group-replication-consistency=${CONSISTENCY:-BEFORE}
  form-group:
    image: ordeal-stand-in/servers/mysql
    pull_policy: never
    restart: "no"
    depends_on: [quay1, quay2, quay3]
    entrypoint: [sh, /form-group.sh]
    environment:
      MYSQL_PWD: quay-root-secret
    volumes:
      - ./form-group.sh:/form-group.sh:ro
