// What `ordeal init` writes: a config file for what there is in a folder, as far as that can be
// seen.

import { accessSync, constants, existsSync, readdirSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import { InputError } from '../base/errors.ts';
import { LIMITS } from '../base/input/limits.ts';
import { readHead, readText } from '../base/input/read-file.ts';
import { packageFolder } from '../base/own-command.ts';
import { sentenceList } from '../base/text.ts';
import { serverNamed } from '../registry/servers.ts';
import { draftDirectories } from './compose/data-directories.ts';
import { draftServices } from './compose/draft/choose-services.ts';
import {
  composeContext,
  draftClient,
  draftLeadership,
  withGroupSettings,
} from './compose/draft/draft-client.ts';
import { draftGroups, type GroupDraft } from './compose/draft/draft-groups.ts';
import { explainChoice } from './compose/draft/explain-choice.ts';
import {
  type ComposeFiles,
  defaultCandidate,
  findCandidates,
  projectPaths,
} from './compose/draft/find-files.ts';
import { mergedPaths } from './compose/draft/init-command.ts';
import { predictFindings } from './compose/draft/predict-findings.ts';
import { openProject } from './compose/open-project.ts';
import { findCluster } from './compose/recognize/find-cluster.ts';
import { isReplicated } from './compose/recognize/servers.ts';
import { exposedBy } from './compose/service/exposed-ports.ts';
import { type DraftFields, fieldLines } from './draft-fields.ts';
import { systemNameOf } from './find-config.ts';

export interface ConfigDraft {
  /** The file to write. */
  readonly name: string;
  readonly text: string;
  readonly system: string;
  /** What was seen, in a few words. */
  readonly seen: string;
  /** For a Compose file: the choice for each service, with its reason. */
  readonly choices?: readonly string[];
  /** Remarks on the server's settings. */
  readonly notes?: readonly string[];
  /** Without a client, a run checks only recovery. */
  readonly hasClient: boolean;
  /** Whether the nodes include a replicated store. */
  readonly isCluster: boolean;
  /** Whether it has `failureDetectors: short`. */
  readonly shortensDetectors?: boolean;
  /** Whether the draft suggests actions and checks in place of a client. */
  readonly isApplication?: boolean;
  /** The page of the manual to read next, if it is not the usual one. */
  readonly guide?: string;
  /** What the user must do before the first run. */
  readonly preparations?: readonly Preparation[];
}

export interface Preparation {
  readonly command: string;
  /** It continues the command, as in `to build the image`. */
  readonly purpose: string;
}

/** Where it takes connections cannot be seen. */
export type AskPort = (program: string) => Promise<number>;

const PACKAGE = packageFolder();
/** The manual. */
export const DOCS: string = `${PACKAGE}/docs`;

const SCHEMA = `# yaml-language-server: $schema=${isAbsolute(PACKAGE) ? '' : './'}${PACKAGE}/schemas/config.schema.json\n`;
const END = 'export default defineConfig({ systems: [system] });\n';
const NO_CLIENT = `    # Without a client, a run checks only that the nodes recover from faults.
    # Define a client here (${DOCS}/clusters/clients-and-guarantees.md).
    # The register workload checks linearizability. If reads may be stale, use set instead.
    # client:
    #   http:
    #     register:
    #       read: { get: "/kv/{key}", value: $.value, absent: 404 }
    #       write: { put: "/kv/{key}", body: { value: "{value}" } }
`;

const CLUSTER = `    # These services form a cluster. Remove this setting if they are replicas of an application.
    application: false
    # If the cluster has a leader, add a request for each node's role, so that runs test a failover:
    # roles: [leader, follower]
    # status: { http: /status, role: $.role }
    # automaticFailover: true # false if only an operator replaces a lost leader
    # If it has no leader, state that instead:
    # topology: leaderless
`;

const NO_GROUP_STATUS = [
  "# If a group has a leader, add a request for each node's role, so that runs test a failover:",
  '# status: { http: /status, role: $.role }',
  '# automaticFailover: true # false if only an operator replaces a lost leader',
  '# If it has no leader, state that instead:',
  '# topology: leaderless',
];

const RECOVERY = `    # A node that does not serve again within this time is then a violation:
    # recoverWithin: 30s
`;

const NO_RULES = `    # Without actions and checks, a run checks only that the services recover from faults.
    # State your business rules here (${DOCS}/applications/rules.md):
    # actions:
    #   order: { post: /orders, body: { id: "{id}" }, fail: [400, 409] }
    # checks:
    #   charged-once: { exactlyOnce: order, get: /charges, value: "$[*].orderId" }
`;

/** Null where nothing could be tested. Throws an `InputError` where a file holds a mistake. */
export async function draftConfig(
  folder: string,
  askPort: AskPort,
  without: readonly string[] = [],
  compose: ComposeFiles | null = defaultCandidate(findCandidates(folder)) ?? null,
): Promise<ConfigDraft | null> {
  const system = systemNameOf(folder);
  if (compose !== null) return forCompose(folder, compose, without);
  if (existsSync(join(folder, 'Dockerfile'))) return forDockerfile(folder, system, askPort);
  const program = programIn(folder);
  return program === null ? null : forProgram(program, system, askPort);
}

/** What a draft without a Compose file would test, in a few words. */
export function programSeenIn(folder: string): string | null {
  if (existsSync(join(folder, 'Dockerfile'))) return 'a Dockerfile';
  return programIn(folder)?.seen ?? null;
}

function forCompose(
  folder: string,
  compose: ComposeFiles,
  without: readonly string[],
): ConfigDraft {
  const paths = projectPaths(folder, compose);
  const project = openProject(paths, { root: folder, without });
  const written = compose.paths.map(yamlPath).join(', ');
  const merged = mergedPaths(paths).map((path) => relative(folder, path));
  const choice = draftServices(project);
  const cluster = findCluster(project, choice);
  const nodes = choice.nodes.filter((node) => !cluster?.loadGenerators?.includes(node));
  const { client, clientServices, hasApplication } = cluster ?? choice;
  const groups = cluster ? draftGroups(project, cluster, nodes) : new Map<string, GroupDraft>();
  const name = systemNameOf(project.name ?? folder);
  const all = [...project.services.values()];
  const members =
    cluster?.groups[0]?.members ?? all.filter((each) => clientServices.includes(each.name));
  const server = serverNamed(client);
  const { fields = [], notes = [] } = server
    ? draftClient(server, members, all, {
        ...composeContext(server, members, all),
        port: cluster?.port,
      })
    : {};
  const drafted = withGroupSettings(
    groups,
    isReplicated(members) ? fields : withoutFailover(fields),
  );
  const leadership = cluster && groups.size === 0 ? draftLeadership(cluster) : [];
  const disks = draftDirectories(all.filter((each) => nodes.includes(each.name)));
  const lines = [
    `compose: ${typeof paths === 'string' ? written : `[${written}]`}`,
    ...(without.length === 0 ? [] : [`without: ${yamlList(without)}`]),
    '# The services to inject faults into.',
    `nodes: ${yamlList(nodes)}`,
    ...groupLines(drafted.groups, client !== null),
    ...(clientServices.length === 0
      ? [
          '# Set clientServices to the service that receives client requests. It must declare a port.',
        ]
      : [
          '# The services that receive client requests.',
          `clientServices: ${yamlList(clientServices)}`,
        ]),
    ...(hasApplication && groups.size > 0 ? ['application: true'] : []),
    ...fieldLines([...leadership, ...drafted.fields, ...disks.fields]),
  ];
  const isApplication = client === null && hasApplication;
  const withoutClient = isApplication
    ? NO_RULES
    : guidanceWithoutClient(cluster !== null, groups.size > 0);
  const advice = client === null ? withoutClient : '';
  return {
    name: 'ordeal.yaml',
    system: name,
    hasClient: client !== null,
    isCluster: cluster !== null,
    isApplication,
    shortensDetectors: fields.some(({ values }) => 'failureDetectors' in values),
    notes: [
      ...disks.notes,
      ...notes,
      ...(server ? predictFindings(server, members, all, fields) : []),
    ],
    seen: `${sentenceList(merged)} with ${nodes.join(', ')}`,
    choices: explainChoice(project, nodes, clientServices, groups),
    text: configText(name, lines, advice),
  };
}

/** `lines` are the fields of the system. `guidance` is already indented. */
export function configText(system: string, lines: readonly string[], guidance: string): string {
  return `${SCHEMA}systems:\n  ${system}:\n${lines.map((line) => `    ${line}\n`).join('')}${guidance}`;
}

/** The comments that show how to describe an unknown server. */
export function guidanceWithoutClient(isCluster: boolean, hasGroups: boolean): string {
  return `${isCluster ? `${hasGroups ? '' : CLUSTER}${RECOVERY}` : ''}${NO_CLIENT}`;
}

/** A single server cannot fail over, whatever its image is made for. */
export function withoutFailover(fields: DraftFields): DraftFields {
  return fields.map(({ comment, values }) => {
    const { automaticFailover, failoverWithin: _, ...others } = values;
    return { comment, values: automaticFailover === true ? others : values };
  });
}

export function groupLines(
  groups: ReadonlyMap<string, GroupDraft>,
  hasClient: boolean,
): readonly string[] {
  if (groups.size === 0) return [];
  const undescribed = [...groups.values()]
    .slice(hasClient ? 1 : 0)
    .find(({ status, topology }) => !status && !topology);
  const fieldsOf = (group: GroupDraft): readonly string[] => [
    ...Object.entries(group).map(
      ([key, value]) =>
        `${key}: ${typeof value === 'object' ? yamlList(value) : yamlScalar(value)}`,
    ),
    ...(group === undescribed ? NO_GROUP_STATUS : []),
  ];
  return [
    `# The services that replicate the same data (${DOCS}/clusters/describe.md).`,
    'groups:',
    ...[...groups].flatMap(([name, group]) => [
      `  ${yamlScalar(name)}:`,
      ...fieldsOf(group).map((line) => `    ${line}`),
    ]),
  ];
}

function yamlList(names: readonly string[]): string {
  return `[${names.map(yamlScalar).join(', ')}]`;
}

function yamlPath(path: string): string {
  const written = path.startsWith('../') ? path : `./${path}`;
  return /^[\w./-]+$/.test(written) ? written : JSON.stringify(written);
}

/** Quotes a name that YAML would not read as a string. */
function yamlScalar(value: string | boolean): string {
  const isPlain = /^(?!(true|false|null)$)[a-z_][\w.-]*$/i.test(String(value));
  return isPlain ? String(value) : JSON.stringify(value);
}

async function forDockerfile(
  folder: string,
  system: string,
  askPort: AskPort,
): Promise<ConfigDraft> {
  const [port = await askPort('the Dockerfile’s program')] = exposedBy(join(folder, 'Dockerfile'));
  return {
    ...{ name: 'ordeal.yaml', system, seen: 'a Dockerfile', hasClient: false, isCluster: true },
    text: `${SCHEMA}systems:
  ${system}:
    compose:
      services:
        node:
          build: .
          expose: [${port}]
          # Three replicas, which reach each other as node-1, node-2 and node-3.
          deploy: { replicas: 3 }
${NO_CLIENT}`,
  };
}

interface Program {
  readonly seen: string;
  readonly command: string;
  readonly args: readonly string[];
}

/** What a Node.js project starts, or a program that lies here. */
function programIn(folder: string): Program | null {
  const manifest = join(folder, 'package.json');
  if (existsSync(manifest)) {
    const { main, scripts } = readManifest(manifest);
    const [, file = main ?? 'index.js'] = /^node\s+(\S+)/.exec(scripts?.start ?? '') ?? [];
    if (!existsSync(join(folder, file))) return null;
    return { seen: `a Node.js project that starts ${file}`, command: 'node', args: [file] };
  }
  const found = readdirSync(folder).find((name) => isProgram(join(folder, name)));
  return found === undefined
    ? null
    : { seen: `the program ${found}`, command: `./${found}`, args: [] };
}

interface Manifest {
  readonly main?: string | null;
  readonly scripts?: { readonly start?: string };
}

function readManifest(path: string): Manifest {
  const text = readText(path, LIMITS.settings);
  try {
    return Object(JSON.parse(text)) as Manifest;
  } catch (cause) {
    throw new InputError({ message: `${path} is not valid JSON`, hint: 'correct the file', cause });
  }
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return readHead(path, 4).toString('latin1') === '\x7fELF';
  } catch {
    return false;
  }
}

async function forProgram(
  { seen, command, args }: Program,
  system: string,
  askPort: AskPort,
): Promise<ConfigDraft> {
  const port = await askPort([command, ...args].join(' '));
  const words = args.map((word) => `join(import.meta.dirname, '${word}')`).join(', ');
  const run = command.startsWith('./')
    ? `command(join(import.meta.dirname, '${command.slice(2)}'))`
    : `command('${command}')`;
  return {
    ...{ name: 'ordeal.config.ts', system, seen, hasClient: false, isCluster: true },
    text: `import { join } from 'node:path';
import { command, defineConfig, defineSystem } from 'ordeal';

const system = defineSystem({
  name: '${system}',
  // Called once per node. id is n1, n2, …; host(node) returns the address of a node for its peers.
  // data('db') is its directory for data, which survives a kill. Pass these as your program expects.
  node: ({ id, nodes, host, data }) => ({
    run: ${run},
    args: [${words}],
    env: { PORT: '${port}', NODE_ID: id, DATA_DIR: data('db'), PEERS: nodes.map((node) => \`\${node}=\${host(node)}:${port}\`).join(',') },
    ports: { main: ${port} },
  }),
  // Without a client, a run checks only that the nodes recover from faults.
  // Define status and a client here (${DOCS}/clusters/describe.md#a-local-program).
});

${END}`,
  };
}
