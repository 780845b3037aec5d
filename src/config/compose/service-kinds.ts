// Recognises stores, operations tools and proxies by the names of their images. A part of a name is
// not enough: `hotel-api` contains `otel`, and `consulting` contains `consul`.

import { imageNameOf, knownServer, programOf, runsPatroni } from './known-images.ts';
import type { ComposeService } from './types.ts';

/** Joins patterns that are separated by white space. */
function anyOf(patterns: string): string {
  return `(${patterns.trim().split(/\s+/).join('|')})`;
}

const STORES = anyOf(`
  redis(mod|earch|json)? valkey keydb dragonfly memcached postgres(ql)? postgis pgvector timescale
  mysql maria percona mssql azure-sql-edge mongo couch(base)? cassandra scylla cockroach clickhouse
  influx neo4j elasticsearch opensearch minio etcd consul zookeeper kafka redpanda rabbitmq nats
  pulsar activemq mosquitto openldap`);
const TOOLS = anyOf(`
  adminer pgadmin php[a-z]*admin pgweb schema-registry(-ui)? kafdrop akhq enterprise-control-center
  kibana grafana prometheus alertmanager cadvisor jaeger zipkin (otel|opentelemetry)(-?col(lector)?)?
  loki promtail logstash (file|metric|packet|audit)beat fluent(d|-bit) mailhog mailpit maildev
  portainer watchtower certbot busybox swagger-ui (node|blackbox|jmx|statsd|.*prometheus)[-_]exporter`);
/** Follows the name of a store, as in `mongo-express`. */
const STORE_TOOLS = anyOf(`
  ([a-z]+-)?ui exporter express commander insight console dashboards manager connect(-[a-z]+)? rest
  rest-proxy browser navigator admin gui box client`);
/** Follows the name of a product, as in `redis-stack-server`. */
const EDITIONS = `(db)?\\d*([-_]${anyOf(`
  server stack cluster sentinel galera xtradb repmgr ha sharded primary master replica slave node
  community enterprise ce ee oss alpine linux slim native all streaming artemis classic keeper
  management contrib unprivileged kraft mongodb atlas local amd64 arm64 v?[\\d.]+`)})*`;

const STORE = new RegExp(`^(cp-|eclipse-)?${STORES}${EDITIONS}$`);
const CUSTOM_STORE = new RegExp(`[-_]${STORES}${EDITIONS}$`);
const TOOL = new RegExp(`^(cp-)?(${TOOLS}${EDITIONS}|${STORES}(db?)?[-_]?${STORE_TOOLS})$`);
const PROXY = new RegExp(`^(nginx|httpd|caddy|traefik|haproxy|envoy)(${EDITIONS}|-.*proxy.*)$`);

/** Names such as `server` and `console` identify a product only together with their publisher. */
const PUBLISHED_STORE = /(^|\/)(mssql(\/rhel)?|couchbase)\/server([:@]|$)/;
const PUBLISHED_TOOL =
  /(^|\/)((beats|jaegertracing|prom|prometheus(community)?)\/[^/]+|elastic\/heartbeat|(redpandadata|vectorized|minio)\/console|conduktor\/conduktor-console|grafana\/otel-lgtm)([:@]|$)/;
const WEB_PORTS = [80, 3000, 4000, 5000, 8000, 8080];

export function isStore(service: ComposeService): boolean {
  // `shop-postgres` is a store, but `spring-mongo` on port 8080 only uses one.
  const isCustom =
    CUSTOM_STORE.test(imageNameOf(service) ?? '') && !WEB_PORTS.includes(service.ports[0] ?? 0);
  const isKnown = matches(service, STORE, PUBLISHED_STORE) || isCustom || isVariant(service);
  return (isKnown || runsPatroni(service) || programOf(service) === 'etcd') && !isTool(service);
}

/** An image such as `postgres-wal2json` that listens on the port of its store. */
function isVariant(service: ComposeService): boolean {
  const [product = ''] = (imageNameOf(service) ?? '').split(/[-_]/);
  const ports = Object.values(knownServer(product)?.ports ?? {});
  return STORE.test(product) && ports.some((port) => service.ports.includes(port));
}

export function isTool(service: ComposeService): boolean {
  return matches(service, TOOL, PUBLISHED_TOOL);
}

export function isProxy(service: ComposeService): boolean {
  return PROXY.test(imageNameOf(service) ?? '') || /nginx|proxy/.test(service.name);
}

/** A service that is built has only its own name to go by. */
function matches(service: ComposeService, name: RegExp, published: RegExp): boolean {
  const [source] = service.process.sources;
  if (source?.kind === 'image' && published.test(source.name)) return true;
  return name.test(imageNameOf(service) ?? service.name);
}
