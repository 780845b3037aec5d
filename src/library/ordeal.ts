// `ordeal`: what a config file is written with.

export type {
  Anomaly,
  CheckBudget,
  Checker,
  CheckResult,
  Diagnosis,
  OnlineCheck,
  OnlineViolation,
  UndecidedCause,
  Verdict,
} from '../../checkers/checker.ts';
export type { Damage } from '../../checkers/footprints/types.ts';
export type { Fault } from '../../nemeses/fault-types.ts';
export type {
  Append,
  Grant,
  LockOwner,
  LockRequest,
  PermitOwner,
  Place,
  PlainRegisters,
  Queues,
  Read,
  RegisterTransactions,
  SharedCounter,
  Write,
} from '../../workloads/client-parts.ts';
export type { WorkloadClients } from '../../workloads/client-types.ts';
export type { FileOperations } from '../../workloads/file-operations.ts';
export type { Jobs } from '../../workloads/job-types.ts';
export type { JsonKvOperations } from '../../workloads/json-kv-types.ts';
export type { LoadShape } from '../../workloads/load-shape.ts';
export type { ValueChoice } from '../../workloads/rules/actions.ts';
export type {
  OperationShape,
  Workload,
  WorkloadOptions,
  WorkloadRun,
  WorkloadSettings,
} from '../../workloads/workload.ts';
export type { Json, JsonObject } from '../base/json.ts';
export { loadPackage, versionOfPackage } from '../base/packages.ts';
export type { Random } from '../base/random.ts';
export type { ClientMaker, ClientProblem } from '../clients/client-maker.ts';
export type {
  ClockRequest,
  LogStatus,
  NodeRequest,
  StatusRequest,
  YamlPort,
} from '../clients/hooks/node-requests.ts';
export {
  type LineConnection,
  type LineSettings,
  lineConnection,
} from '../clients/line-connection.ts';
export type {
  HttpMapping,
  HttpOperations,
  HttpRequest,
  HttpSettings,
} from '../clients/mapping/http-mapping.ts';
export {
  type ProcessClientSettings,
  processClient,
  processClientSchema,
} from '../clients/process/process-client.ts';
export type {
  Formation,
  FormationStep,
  FormingLinks,
  FormingMember,
} from '../clients/ready/formation.ts';
export {
  readyClient,
  readyClients,
} from '../clients/ready/ready-client.ts';
export {
  type Detector,
  type DetectorDriver,
  maintenanceCommands,
  type Server,
  type ServerDriver,
  type Timeouts,
} from '../clients/ready/server-driver.ts';
export type {
  ClientFacts,
  ClientSetting,
  DetectorFacts,
  ReadyClient,
  ServerDraft,
  ServerFacts,
  StartSettings,
} from '../clients/ready/server-facts.ts';
export type * from '../clients/ready/service-facts.ts';
export type { AccessProblem } from '../clients/tls/access-problem.ts';
export { guardAccess } from '../clients/tls/guard-access.ts';
export type { TlsFields, TlsOptions, TlsSetting } from '../clients/tls/settings.ts';
export { withTls } from '../clients/tls/with-tls.ts';
export type { DatabaseStep } from '../config/databases/definition.ts';
export {
  build,
  command,
  compose,
  debian,
  defineChecker,
  defineConfig,
  defineNemesis,
  defineProgram,
  defineSystem,
  defineWorkload,
  image,
  nodeProgram,
} from '../config/define.ts';
export type {
  AfterOutageDefinition,
  AfterStartDefinition,
  AttachDefinition,
  ClientDefinition,
  ClientLinks,
  ClusterDefinition,
  ComposeDefinition,
  Config,
  DisksDefinition,
  FaultCall,
  GroupDefinition,
  GuaranteeDefinition,
  HookLinks,
  HttpDefinition,
  KubernetesDefinition,
  LifecycleDefinition,
  Links,
  MaintenanceDefinition,
  MaintenanceHook,
  MembershipDefinition,
  MembershipHook,
  NemesisDefinition,
  NodeDefinition,
  NodePlace,
  OutageHook,
  OutageLinks,
  PodsDefinition,
  Ports,
  ProcessDefinition,
  ProgramDefinition,
  SecretLinks,
  SecretReference,
  ServedDefinition,
  SpeakerDefinition,
  StatusAnswer,
  StatusHook,
  SystemDefinition,
  UnservedDefinition,
  VersionDefinition,
  WorkloadName,
} from '../config/definition.ts';
export { type MaelstromSettings, maelstrom } from '../config/maelstrom/maelstrom.ts';
export { httpClient } from '../config/mapping/http-client.ts';
export { httpClientSchema } from '../config/mapping/http-schema.ts';
export type {
  ActionDefinition,
  CheckDefinition,
  ObservationDefinition,
  PartDefinition,
  RulesDefinition,
  SessionDefinition,
  StepList,
} from '../config/rules/definition.ts';
export type {
  FilePart,
  RequestStep,
  ResponseMatch,
  StepCall,
  StepDefinition,
  StepFunction,
  ValueSelector,
} from '../config/steps/definition.ts';
export type { StubDefinition, StubReply } from '../config/stubs/definition.ts';
export type { ApplicationDefinition, HooksOrData, SystemConfig } from '../config/system-config.ts';
export type { GeneratedOp, Generator, GeneratorContext, Step } from '../generator/generator.ts';
export type { Repeats } from '../history/replies.ts';
export type {
  History,
  Op,
  OpError,
  OpNotes,
  OpType,
  Process,
  RequestAttempt,
} from '../history/types.ts';
export { MaelstromError } from '../node/errors.ts';
export type {
  Body,
  CreateProgram,
  LazyText,
  Message,
  Metrics,
  NodeClock,
  NodeEnv,
  NodeId,
  NodeProgram,
  Storage,
  Timer,
} from '../node/types.ts';
export type { FaultFields, FaultPlan, NodeEvent, PlannedFault, Target } from '../runtime/faults.ts';
export type {
  ServerRuntime,
  ServerSource as Source,
  SpeakerPlace,
  StartOverride,
} from '../runtime/implementation.ts';
export type { Address, RuntimeName } from '../runtime/types.ts';
export type { RecordSettings, RunSettings, SearchSettings, SpecSettings } from '../spec/request.ts';
export type {
  ActiveFault,
  ExecResult,
  FaultEvidence,
  Stack,
  StackSettings,
} from '../stack/types.ts';
export type { Advice, LiveAdvice } from '../system/advice.ts';
export type { Members } from '../system/changes.ts';
export type { SettingUse } from '../system/claims.ts';
export type { ClientRun } from '../system/client-run.ts';
export type { CopyReads } from '../system/copies.ts';
export type { ShortenedTimeout } from '../system/failure-detectors.ts';
export type {
  FollowLife,
  InspectedNode,
  LookInside,
  Objection,
  WatchLife,
} from '../system/invariant.ts';
export {
  type Answer,
  type AttemptOptions,
  attempt,
  type Call,
  fail,
  info,
  type Outcome,
  ok,
} from '../system/outcome.ts';
export type {
  Alert,
  Duty,
  Experiment,
  Finding,
  Guarantee,
  Invariant,
  LookAtFiles,
  LookAtStatuses,
  Moment,
  NamedTarget,
  NodeStatus,
  PlantedBug,
  SystemOption,
  UncheckedBehaviour,
} from '../system/system.ts';
export type { UsedVariable } from '../system/variables.ts';
export type { Zones } from '../system/zones.ts';
export type { RunReport, RunRequest } from './run-request.ts';
export type { ComposeStackRequest, StackRequest, SystemStackRequest } from './stack-request.ts';
export { run, start, sweep } from './start-run.ts';
export type { SweepReport, SweepReportFinding, SweepRequest } from './sweep-request.ts';
