# SeaweedFS with three masters, three volume servers that keep two copies, and a filer that serves S3.

x-weed: &weed
  image: ordeal-stand-in/servers/seaweedfs
  pull_policy: never

services:
  chief1:
    <<: *weed
    command: >-
      master -ip=chief1 -ip.bind=0.0.0.0 -peers=${PEERS:-chief1:9333,chief2:9333,chief3:9333}
      -defaultReplication=001 -telemetry=false
    volumes: ["chief1:/data"]
  chief2:
    <<: *weed
    command: >-
      master -ip=chief2 -ip.bind=0.0.0.0 -peers=${PEERS:-chief1:9333,chief2:9333,chief3:9333}
      -defaultReplication=001 -telemetry=false
    volumes: ["chief2:/data"]
  chief3:
    <<: *weed
    command: >-
      master -ip=chief3 -ip.bind=0.0.0.0 -peers=${PEERS:-chief1:9333,chief2:9333,chief3:9333}
      -defaultReplication=001 -telemetry=false
    volumes: ["chief3:/data"]
  shelf1:
    <<: *weed
    command: volume -ip=shelf1 -ip.bind=0.0.0.0 -port=8080 -max=30 -master=chief1:9333,chief2:9333,chief3:9333
    volumes: ["shelf1:/data"]
    depends_on: [chief1, chief2, chief3]
  shelf2:
    <<: *weed
    command: volume -ip=shelf2 -ip.bind=0.0.0.0 -port=8080 -max=30 -master=chief1:9333,chief2:9333,chief3:9333
    volumes: ["shelf2:/data"]
    depends_on: [chief1, chief2, chief3]
  shelf3:
    <<: *weed
    command: volume -ip=shelf3 -ip.bind=0.0.0.0 -port=8080 -max=30 -master=chief1:9333,chief2:9333,chief3:9333
    volumes: ["shelf3:/data"]
    depends_on: [chief1, chief2, chief3]
  front:
    <<: *weed
    command: >-
      filer -ip=front -ip.bind=0.0.0.0 -master=chief1:9333,chief2:9333,chief3:9333
      -s3 -s3.config=/etc/seaweedfs/s3.json
    ports: ["8888:8888", "8333:8333"]
    volumes: ["front:/data", "./s3.json:/etc/seaweedfs/s3.json:ro"]
    depends_on: [shelf1, shelf2, shelf3]

volumes:
  chief1:
  chief2:
  chief3:
  shelf1:
  shelf2:
  shelf3:
  front:
