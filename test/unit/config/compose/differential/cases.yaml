# Projects that Ordeal must read as `docker-compose config` does. Each case lists its files. The
# optional `-f` lists the Compose files to name. After a change, run scripts/record-compose.mjs.
# The shell has SET=here, EMPTY= and HOME=/home/user.

interpolation:
  compose.yaml: |
    name: My_shop
    services:
      a:
        image: kv:${UNSET:-7}
        environment:
          plain: $SET ${SET} $UNSET.
          defaults: ${SET:-x} ${EMPTY:-x} ${UNSET:-x} ${SET-x} ${EMPTY-x} ${UNSET-x}
          alternatives: ${SET:+x} ${EMPTY:+x} ${UNSET:+x} ${SET+x} ${EMPTY+x} ${UNSET+x}.
          required: ${SET:?x} ${EMPTY?x}.
          nested: ${UNSET:-${EMPTY:-${SET}}} ${SET:-${UNSET:?unused}}
          json-unused: '${HOME:-{"a":1}}'
          json-used: '${UNSET:-{"a":{"b":1}}} $SET'
          empty-braces: '${UNSET:-{}} and ${SET:-{}}'
          dashes: ${UNSET:-a-b+c?d}
          literal: $(hostname) ^a.*$ pa$5word $2a$10 5$
          escaped: $$SET $${SET} $$$SET
          inherited: $constructor $toString.
          project: ${COMPOSE_PROJECT_NAME}
          lines: "${UNSET:-a}\n${SET:-b}"

unquoted scalars:
  compose.yaml: |
    services:
      a:
        image: kv
        environment: { A: 010, B: 0x1f, C: 1.0, D: 1.50, E: 1e3, F: 1_000, G: yes, H: True,
          I: 2001-01-01, J: 12345678901234567890, K: 123456789012345678901234, L: 0o17, M: 0b11,
          N: +5, O: 089, P: .5, R: 0.00001, S: 12345678.9, U: 1:30, V: ~, W: 1.2.3, X: -0,
          Y: 2001-01-01T10:00:00Z, Z: !!str 010, QUOTED: "010", SIZE: 1000000, SET: , NEGATIVE: -1 }

env file syntax:
  compose.yaml: 'services: { a: { image: kv, env_file: a.env } }'
  a.env: |
    # a comment
    COLOR=#ff0000
    SPACED= # not a comment
    COMMENT=abc#123 # a comment
    R="^\d+\.\d+"
    W="C:\dir\x"
    S='it\'s'
    RAW='a\nb \\ $SET' # a comment
    ESCAPES="a\nb\t\"c\" \\ \$SET $SET \0101 \0 \'"
    export EXPORTED=1
    exported_name=2
    COLON: value
      INDENTED = 3
    SET
    UNSET
    LINES="one
    two"
    EARLIER=${COLON}-$SET
    HASH=$2a$10 pa$5word
    a.b-c[0]=4
    TWO="a" AFTER=b
    INNER=a"b'c
    ÜBER=straße

env file from Windows:
  compose.yaml: 'services: { a: { image: kv, env_file: a.env } }'
  a.env: "\uFEFFA=1\r\nB=\"x\"\r\n\r\nSET\r\nC=\r\nD=2\t# tab\r\n"

several env files:
  compose.yaml: |
    services:
      a:
        image: kv
        env_file: [one.env, two.env, { path: raw.env, format: raw }, { path: none.env, required: false }]
        environment: [A, OWN=own, WINS=environment, SET, EQUALS=a=b, BLANK=]
  one.env: "H=host\nA=from the file\nWINS=file\nHOME=/file\nLATER=one\n"
  two.env: "URL=${H}:1 $OWN $HOME $WINS\nLATER=two\n"
  raw.env: "Q=\"q$B\"\n# comment\n  N=x # y\nEMPTY\n"

dot env:
  compose.yaml: |
    services:
      a: { image: "kv:$TAG", environment: [TAG, SET, BOTH] }
      b: { image: kv, profiles: [debug] }
      c: { image: kv, profiles: [other] }
  .env: "TAG=7\nSET=loses\nBOTH=$TAG-$SET\nCOMPOSE_PROFILES=debug\n"

optional dependency on an inactive profile:
  compose.yaml: |
    services:
      a: { image: kv, depends_on: { b: { condition: service_started, required: false }, c: { condition: service_started } } }
      b: { image: kv, profiles: [debug] }
      c: { image: kv, scale: 0 }

commands:
  compose.yaml: |
    services:
      a:
        image: kv
        command: sh -c "a\b \$$x \n" 'c\d' e\ f "" `x y` $$(a b) g 2> h
        entrypoint: first && second
      b:
        image: kv
        command: >
          serve --name="a b"
          --flag # kept
        healthcheck: { test: "ping || exit 1" }
      c: { image: kv, command: [], healthcheck: { test: [CMD-SHELL, "ping $$HOST"] } }

anchors:
  compose.yaml: |
    x-one: &one { image: one, user: one, environment: &env { A: 1, B: 1 } }
    x-two: &two { image: two, hostname: two }
    services:
      a: { user: own, <<: [*one, *two] }
      b: { <<: *two, environment: { <<: *env, B: 2 } }

container settings:
  compose.yaml: |
    services:
      a:
        image: kv
        platform: linux/amd64
        init: true
        read_only: ${UNSET:-true}
        privileged: false
        shm_size: 1GiB
        mem_limit: 1.5g
        extra_hosts: ["one:10.0.0.1", "two=10.0.0.2", "six:::1", "seven=[::2]"]
        sysctls: [net.core.somaxconn=1024]
        security_opt: ["no-new-privileges:true"]
        ulimits: { nofile: { soft: 1, hard: 2 }, nproc: 3 }
        links: ["b:database", c]
        ports: ["80", "8080:81", "127.0.0.1:1:82/tcp", "83-84", "5:85/udp", { target: 86 }, "[::1]:2:87"]
        expose: [90, 91-92, 93/udp]
        networks: { back: { ipv4_address: 172.28.0.5, aliases: [store] } }
      b: { image: kv, extra_hosts: { one: 10.0.0.1, many: [10.0.0.2, 10.0.0.3] }, sysctls: { net.ipv4.tcp_syncookies: 0 } }
      c: { image: kv, container_name: third, deploy: { resources: { limits: { memory: 64M } } } }
    networks: { back: { ipam: { config: [{ subnet: 172.28.0.0/16 }] } } }

mounts:
  compose.yaml: |
    services:
      a:
        image: kv
        volumes:
          - ./conf:/conf/:ro,z
          - ./state:/state:cached
          - data:/replaced
          - .:/replaced
          - /anonymous
          - { type: bind, source: conf/a.conf, target: /a.conf, bind: { create_host_path: true } }
          - { type: volume, source: data, target: /data, read_only: true, volume: { nocopy: true } }
          - { type: tmpfs, target: /t, tmpfs: { size: 1m, mode: 01777 } }
        secrets: [file, { source: variable, target: other, mode: 0400 }]
        configs: [{ source: inline, target: /etc/inline }]
    volumes: { data: { external: true } }
    secrets: { file: { file: conf/a.conf }, variable: { environment: SET } }
    configs: { inline: { content: "name=$SET" } }
  conf/a.conf: ""

override file:
  docker-compose.yml: |
    services:
      a:
        build: ./app
        command: [one, two]
        entrypoint: [gone]
        user: kept
        environment: [A=1, B=1, SET=replaced by the shell]
        env_file: one.env
        ports: ["80"]
        volumes: ["./one:/data", "./one:/kept"]
        tmpfs: /one
        extra_hosts: { one: 10.0.0.1 }
        depends_on: { b: { condition: service_healthy } }
        healthcheck: { test: [CMD, one] }
        ulimits: { nofile: { soft: 1, hard: 2 } }
        networks: [default]
        secrets: [{ source: one, target: key }]
      b: { image: kv, cap_add: [CHOWN] }
    secrets: { one: { file: one.env } }
  docker-compose.override.yml: |
    services:
      a:
        build: { target: test, args: [V=2] }
        command: three
        entrypoint:
        environment: { B: 2, C: 2, SET: }
        env_file: [two.env]
        ports: ["81"]
        volumes: [{ type: bind, source: ./two, target: /data }]
        tmpfs: [/two]
        extra_hosts: ["two:10.0.0.2"]
        depends_on: [b, c]
        healthcheck: { test: [CMD, two] }
        ulimits: { nofile: 5 }
        networks: { default: { aliases: [store] } }
        secrets: [{ source: two, target: key }]
      b: { cap_add: [CHOWN, KILL] }
      c: { image: kv }
    secrets: { two: { file: two.env } }
  app/Dockerfile: ""
  one.env: "F=1\nG=1\n"
  two.env: "G=2\n"

override file of another name:
  compose.yaml: 'services: { a: { image: one } }'
  docker-compose.override.yml: 'services: { a: { image: two } }'

two override files:
  compose.yaml: 'services: { a: { image: one } }'
  compose.override.yaml: 'services: { a: { image: two } }'
  compose.override.yml: 'services: { a: { image: three } }'

COMPOSE_FILE:
  .env: "COMPOSE_FILE=compose.yaml:more/test.yaml\n"
  compose.yaml: 'services: { a: { image: one } }'
  compose.override.yaml: 'services: { ignored: { image: one } }'
  more/test.yaml: 'services: { a: { volumes: ["./data:/data"] } }'

reset and override tags:
  -f: [compose.yaml, more/second.yaml, third.yaml]
  compose.yaml: |
    services:
      a:
        image: kv
        user: root
        privileged: true
        ports: ["80"]
        expose: [1]
        environment: { A: 1, B: 1 }
        volumes: ["./one:/one"]
        depends_on: [gone]
      gone: { image: kv }
      replaced: { image: kv, user: root }
  compose.override.yaml: 'services: { ignored: { image: one } }'
  more/second.yaml: |
    services:
      a:
        user: !reset null
        privileged: !reset
        ports: !override ["81"]
        expose: !reset []
        environment: { A: !reset null }
        volumes: !override ["./two:/two"]
        depends_on: !reset []
      gone: !reset null
      replaced: !override { image: other }
  third.yaml: 'services: { a: { ports: ["82"], expose: [2] } }'

extends:
  compose.yaml: |
    services:
      a:
        extends: { file: common/base.yaml, service: app }
        environment: [B=2]
        volumes: ["./own:/own"]
        ports: !override ["81"]
      b: { extends: a, command: other, ports: ["82"], user: !reset null }
      db: { image: kv }
  common/base.yaml: |
    services:
      app:
        extends: { file: deeper/root.yaml, service: root }
        build: ../app
        env_file: base.env
        environment: { A: $SET, B: 1 }
        volumes: ["./shared:/shared"]
        ports: ["80"]
      unused: { image: kv, privileged: true }
  common/deeper/root.yaml: 'services: { root: { user: me, command: serve, volumes: ["./deep:/deep"] } }'
  common/base.env: "F=1\n"
  app/Dockerfile: ""

include:
  compose.yaml: |
    include:
      - db/compose.yaml
      - { path: [queue/base.yaml, queue/test.yaml], project_directory: ., env_file: queue.env }
    services:
      a: { image: "app:${TAG:-none}", depends_on: [db, queue] }
      db: { user: changed }
  .env: "BOTH=outer\n"
  db/compose.yaml: |
    include: [../cache.yaml]
    services:
      db: { build: { args: [TAG] }, environment: [TAG, BOTH], volumes: ["./init:/init", "data:/data"] }
    volumes: { data: }
  db/Dockerfile: ""
  db/.env: "TAG=16\nBOTH=inner\n"
  cache.yaml: 'services: { cache: { image: "cache:$TAG" } }'
  queue/base.yaml: 'services: { queue: { image: "queue:$TAG", volumes: ["./spool:/spool"] } }'
  queue/test.yaml: 'services: { queue: { scale: 2 } }'
  queue.env: "TAG=3\n"

image that another service builds:
  compose.yaml: 'services: { a: { image: own, build: . }, b: { image: own } }'
  Dockerfile: ""

missing required variable:
  compose.yaml: 'services: { a: { image: "${EMPTY:?set it}" } }'
unclosed variable:
  compose.yaml: 'services: { a: { image: "${SET" } }'
unknown operator:
  compose.yaml: 'services: { a: { image: "${SET:x}" } }'
unclosed quote in an env file:
  compose.yaml: 'services: { a: { image: kv, env_file: a.env } }'
  a.env: "A=\"one\n"
space in a name of an env file:
  compose.yaml: 'services: { a: { image: kv, env_file: a.env } }'
  a.env: "A B=1\n"
parenthesis in a command:
  compose.yaml: 'services: { a: { image: kv, command: "echo (a)" } }'
include cycle:
  compose.yaml: '{ include: [other.yaml], services: { a: { image: kv } } }'
  other.yaml: 'include: [compose.yaml]'
extends cycle:
  compose.yaml: 'services: { a: { image: kv, extends: b }, b: { image: kv, extends: a } }'
required dependency on an inactive profile:
  compose.yaml: 'services: { a: { image: kv, depends_on: [b] }, b: { image: kv, profiles: [debug] } }'
