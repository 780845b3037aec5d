# The cause and remedy of each code in src/verdict/reasons.ts and src/verdict/limits.ts, as Markdown.
# scripts/generate.ts writes docs/reference/reasons.md from this file, so links are relative to that page.

action-untested: |-
  As a reason: an action on which a check depends succeeded only in the rehearsal, or used up a resource without
  competition. [Renew the resource](business-rules.md#scarce-resources).

  As a gap: the same happened to an action on which [no check depends](business-rules.md#the-rehearsal).

agent-memory-kill: |-
  [Ordeal's agent](attach-kubernetes.md#the-agents-memory) may have caused an out-of-memory kill in a pod, so any
  violation makes the run `unknown`. Give the pod more memory, and repeat the run.

agent-memory-low: |-
  A pod has too little free memory for [Ordeal's agent](attach-kubernetes.md#the-agents-memory). Raise its memory limit.

assertions-dropped: |-
  Assertion output was malformed or exceeded a [limit](assertions.md#limits). Correct or reduce it.

assertions-unchecked: |-
  Some [assertions](assertions.md#limits) of your program may not have been read. Print assertions as log lines.

check-warning: |-
  A checker qualified its result, for example because it
  [could not tell whether it would have seen a failure](business-rules.md#what-a-check-saw). The text gives the reason.

checker-crashed: |-
  A checker threw an error. If it is your own, fix the quoted error. Otherwise, report this as a bug in Ordeal.

checker-undecided: |-
  A checker exceeded its budget, could not confirm a node's restart, or had too little to check. For a budget, run
  `ordeal check latest` with a larger `--budget` or `--memory`.

  A business rule is undecided in these cases:

  | cause | remedy |
  |---|---|
  | The final observation failed, or a periodic one never succeeded. | Fix the quoted error, or raise its `timeout`. |
  | No observation ever saw an id of its action. | Select the column that holds `{id}`. (Ids that were seen and then lost are a violation.) |
  | A sum of several rows or of amounts never changed. | Select the rows that the action changes. |
  | The response indicates unread pages, as with `X-Total-Count`, `next`, `has_more`, or a `total` that covers the missing ids. | Configure [pages](business-rules.md#pages). |
  | The pages never end, repeat a record, or start at 0. | Correct `next`, the sort order or `firstPage`. |
  | The response is a login form. | Correct the [session](steps.md#sessions). |
  | A page has no matches, and may be an error page. | Add `ok: { contains: TEXT }` with text of the right page. |
  | The response has an error, `null` or nothing in place of the list. | If that means "no rows", add `absent: missing` or `absent: 404`. |
  | A command printed no rows, and an error on stderr. | Correct the command. |

  An [`allOrNothing`](../applications/distributed-transactions.md) check has further cases:

  | reason | remedy |
  |---|---|
  | A part returned the id of no request, or no request was in all parts. | Select the column that holds `{id}`. Each part needs a row for every complete request. |
  | Requests were still in progress at the last observation. | Raise `within`, or lower `--rate`. |
  | A compensation returned rows, but the id of no request. | Select the column that holds `{id}`. |
  | A list may be incomplete. | Configure its [pages](business-rules.md#pages), or query the database. |
  | With [`by`](business-rules.md#ids), an id that no client saw is in only some parts. | Send `{id}` with the request, and observe that. |

checkers-disagree: |-
  The full check did not confirm the violation that stopped the run. Report this as a bug in Ordeal.

client-answered-late: |-
  Only in runs before version 0.6: a write returned after its deadline. Run the test again.

client-misspoke: |-
  A client has a bug, a result does not [match its request](workloads.md#results-and-evidence), or a program violated the
  [client protocol](clients.md#protocol-violations). Fix the quoted message, and log only to stderr.

client-went-on: |-
  A client sent data over 500 ms after an indeterminate result. Disable the driver's retries, and share no connection pool
  between clients.

copies-unread: |-
  The followers' [own copies](clusters.md#copies) were not compared, so a follower that forwards reads could hide
  corrupt data.

  | cause | remedy |
  |---|---|
  | The client cannot read a copy. This does not apply to a workload without a read to repeat, such as a lock or a queue. | [Declare that read](clients.md#reading-a-nodes-copy). |
  | The replicas are unknown. | Add `status`. |
  | A member has no client. | Add it to `clientServices`. |
  | A node's copy could never be read. With a ready client, also: all copies are always empty or unreadable. | Fix the quoted error. |

data-outside-volumes: |-
  [Storage faults](disk-faults.md) could not reach the data, or a [cluster in memory](#full-restart-untested) wrote a file
  after all. With Compose, add the `disks.directories` line that the message prints. Otherwise keep the data under
  `{data}` in YAML, or `data()` in TypeScript.

dependency-skipped: |-
  An [optional service](compose.md#health-checks) failed to start, and the test continued without it. Read its log.

deployment-varies: |-
  An object that the deploy command creates [differed between the clusters](resuming.md#deployed-pods) of a sweep. Either
  the chart generates a value, or it changed as the sweep began. Set that value, and pin the chart's version. An object
  that could not be read has the same gap: give the context the ClusterRole that `run --dry-run` prints, and keep
  finished Jobs and pods, for example by removing `ttlSecondsAfterFinished`.

detectors-kept: |-
  A server refused [shorter failure detectors](failure-detectors.md), so the test used its configured ones. Use a login
  that may change the settings, or remove `failureDetectors`.

detectors-shortened: |-
  The servers ran with [shorter failure detectors](failure-detectors.md) than your deployment has. The downtime, and the
  checks of `failoverWithin`, `recoverWithin` and `availability`, hold only for these values. To check them with your
  timeouts, add `--failure-detectors configured` to the nightly job.

disk-full: |-
  The disk had no space for the run. Free some space, or choose another `--out`.

duplicate-unchecked: |-
  In a [sweep without checks](sweep-footprints.md), a request made a change twice. Add a
  [business rule](business-rules.md) to check whether that is damage, such as a second charge.

engine-lost: |-
  The runtime failed, for example because Docker stopped. Run `ordeal doctor` and `ordeal clean`.

events-unseen: |-
  A sweep could not observe some [events](sweep-clusters.md#events). Make the nodes log to stdout or stderr. If they
  have too many different log lines or file names, declare the important lines as [moments](faults.md#moments).

failover-repeated: |-
  A promised failover did not happen in one run of a sweep. It counts as [`no-failover`](#no-failover) only if that recurs
  on a fresh cluster.

fallback-assumed: |-
  A simulated package loaded without its [native add-on](../simulator/node-simulation.md#native-add-ons). Confirm the
  result with `--runtime docker`.

fault-not-carried-out: |-
  A fault was not injected or not healed. Fix the quoted error, or the reason why the run ended early.

fault-without-evidence: |-
  A fault had no [measurable effect](faults.md#evidence). Lengthen it, target a busier node or link, or use a less loaded
  machine.

faults-met-nothing: |-
  Outside simulation, more than half of the faults overlapped no operation. Raise `--time-limit`, `--rate` or
  `--concurrency`.

faults-omitted: |-
  Some planned faults were not injected, because the system did not recover from an earlier one, or because the run
  [ran out of time](recovery.md#load-and-length). In the second case, set a longer `--time-limit`.

files-outside-volumes: |-
  A node modified a file that [storage faults cannot reach](disk-faults.md#the-file-system). If it holds data, give
  it a volume, as for [`data-outside-volumes`](#data-outside-volumes).

final-reads-failed: |-
  The reads after healing failed or timed out. Look for their errors at the end of `history.jsonl`.

fix-unverified: |-
  Too few trials of a [verification or regression test](verify.md) passed. Read the reasons of the other trials, or raise
  `--budget`. `verify` also gives this reason if the finding never recurred on the unfixed code, or if its plan no longer
  fits the cluster.

fixed-primary: |-
  With `automaticFailover: false`, no other node took over within the stated time. A slower failover would not have been
  noticed. If your cluster has one, set `automaticFailover: true`. To keep the
  [fixed primary](sweep-clusters.md#a-fixed-primary) and wait longer, set `failoverWithin` above 12 s.

full-restart-untested: |-
  The run left out the restarts of all nodes. It assumes a cluster in memory if all of these hold after the opening:

  * No node has a data directory, a volume, a writable mount or a `tmpfs`, and there is no helper or stock database.
  * No node has written a file that may hold data. For local processes, any write counts, and the working and temporary
    directories must be on ext4, XFS, Btrfs or overlayfs.
  * `status` does not report a single leader, because consensus needs a durable log.

  If a node has written a file by the end, such as a periodic snapshot, the run is `unknown` (`data-outside-volumes`).

  If your system must be durable, give it a data directory or a volume.

fuse-unavailable: |-
  The host refused the FUSE mount, so the sweep left out storage faults, and cannot show whether your servers sync their
  writes. Use a host that meets the [requirements](disk-faults.md#requirements). To require a nemesis, name it in
  `--nemesis`.

group-too-small: |-
  The group or shard has too few voters for some [scenarios](sweep-clusters.md#scenarios). Add voters if your deployment
  has more.

guarantee-unchecked: |-
  The test checked less than [the config guarantees](guarantee.md#what-was-checked), because of its workload or a flag.
  Use a workload that supports the guarantee.

hook-failed: |-
  [`afterStart`](recovery.md#a-step-after-each-start) or [`afterOutage`](recovery.md#a-step-after-a-full-outage) never
  succeeded. Check its last error and the node's log, or raise `recoverWithin`.

hunt-unfinished: |-
  The hunt ended early. Repeat it.

interrupted: |-
  The run was ended early, as by Ctrl-C. Run it again.

late-effect: |-
  An effect that a business rule needs [arrived late](business-rules.md#late-lost-and-unanswered). Set the printed
  `within` to accept the delay, or a shorter time to reject it.

level-not-covered: |-
  A [level](sweep.md#levels) of the sweep was not run, or is incomplete. Require it with `--level`, and raise `--budget`.

load-adjusted: |-
  The application responded slowly in the rehearsal, so the run adapted `--rate` and `--op-timeout`. To choose other
  defaults, set [`load`](recovery.md#load-and-length).

machine-faults-unavailable: |-
  Pods share the disks and the clock of a machine, so a [gate on Kubernetes](attach-kubernetes.md#faults) has no power,
  disk or clock faults. Test those with a Compose file of the same servers.

maintenance-failed: |-
  A [maintenance command](configuration.md#maintenance-commands) failed. Check that it also works while a node is down.

majority-stalled: |-
  During [churn](sweep-clusters.md#churn), no write succeeded although only a minority was faulty. If your cluster must
  serve then, set `progress: majority`, which makes this a violation.

moment-untested: |-
  No fault was injected at a declared [moment](faults.md#moments). In a gate, the moment occurred in no scenario, or did
  not recur in two attempts. Check its text against the node's log, and configure the server so that it occurs.

mostly-failed: |-
  More than half of the operations of a [history file](workloads.md#results-in-history-files) failed or have no result.
  Fix the quoted error, and record the history again.

nemesis-unavailable: |-
  The runtime [lacks a default nemesis](faults.md#unavailable-faults). `ordeal doctor` lists what to install. To require
  the nemesis, name it in `--nemesis`.

nemesis-untested: |-
  A nemesis had no fault in the run. If it applies to the system, raise `--time-limit`.

new-keys-unreadable: |-
  Before the load, no client could write a new key such as `k2500` and read it back within 19 s. The run therefore
  [wrote no key only once](findings.md#the-proof-of-a-loss), and a later write may hide a lost one. If the store has a
  fixed set of keys, set `--ops-per-key`, which also saves that wait. If it starts slowly, set `ready` or `startWithin`.

no-checker: |-
  The workload checks nothing. [Add a checker](writing-a-workload.md).

no-failover: |-
  No new leader served a write. If the cluster is only slow, raise `failoverWithin`. If its leader reports an unusual
  role, name that in `leaderRole`. If it has a fixed primary, set `automaticFailover: false`.
  [Failovers](clusters.md#failovers) describes how a run forces one.

  In a run without any failover, the result depends on the setup:

  | setup | result |
  |---|---|
  | the config promises a failover with `automaticFailover: true`, `failoverWithin`, `progress: majority`, or `deposesLeader` on one of the run's nemeses | `unknown` |
  | the nodes show elections: a status has a `term`, there is a `candidate` role, or another node claimed to lead | `unknown` |
  | no node had the declared leader's role, or no leader served when the faults were due | `unknown` |
  | none of these, as with a fixed primary | a gap, with `not tested: failover` in the verdict line |

  A shard without a replica gives a gap; add a replica.

  In these setups, even a promised failover is not required:

  | setup | result |
  |---|---|
  | a `--time-limit` below 1.5 × (`failoverWithin` + 4 s), by default 96 s, unless the leader was still isolated for all of `failoverWithin` | a gap, also in JUnit; the run has only the [short opening](faults.md#failovers) |
  | two voters without an outside elector, because one alone is not a majority | a gap; declare `progress: majority` to skip the wait |
  | `--nemesis-interval`, or a config whose `nemesis` lacks `partition`, `kill` and `pause` | no wait for a failover, and a gap |
  | `automaticFailover: false`, a written plan, a recipe (`--finding`), or a simulation profile (`--seeds`, `hunt`) | no wait for a failover, and no effect on the verdict |

  A promise that no fault can test is refused before a gate or a run without `--time-limit` starts (exit code 254). This
  applies to a group with one voter, and to a config without a client. If the config's `nemesis` forces no failover, a
  gate is `unknown`.

  In [scenarios](sweep-clusters.md), the promise covers every failover with a connected quorum, except while a disk is
  stalled, a link is delayed or cut in one direction, or the members or versions change. Without a leader, it requires
  the majority to serve while a minority is away. A sweep confirms a missing failover on a fresh cluster.
  If a second run lacks one, in any scenario, the sweep is `unknown`, and it ends if the group has never failed over. It
  is also `unknown` if no scenario reached a promised failover, except with `--only`, `--nemesis` or `--shard`, or if
  the group has no quorum without its leader. Without a known leader, the confirmation gives each voter a turn. If an
  overloaded host makes it inconclusive twice, the sweep is `unknown`.

  Some scenarios depend on a node that has only just returned. A correct cluster may
  refuse that failover, so a missing one is only a gap in these setups:

  * The group has two voters, a witness or an outside elector, or is a shard that `status` reported. Without `groups`, a
    bystander counts as an elector. Except for shards, `progress: majority` removes this exception.
  * The config sets `progress: all`.
  * The group has lost its quorum, and the config declares [`afterOutage`](recovery.md).

  The failover of a group beside the main one is also a gap if that group has too few voters, or if it neither reports
  a leader nor has `topology: leaderless`.

no-message-cut: |-
  Nodes sent nothing over the cut links. Raise the load, or change the workload. It is only a gap if Maelstrom nodes
  used services, and sent no messages to each other.

no-operation-under-fault: |-
  No fault overlapped an operation. Raise `--time-limit`, `--rate` or `--concurrency`.

no-recovery: |-
  The system did not serve after its start or [after a fault](recovery.md#verdicts). Read its logs. If it is only slow,
  raise `recoverWithin`, or lengthen the intervals of a written plan.

  On an overloaded machine, a sweep [repeats the scenario](recovery.md#a-node-that-does-not-return), and its `recovery`
  line has both results.

no-stored-data-hit: |-
  [Storage faults](disk-faults.md) reached no stored data. Give the data a volume, as for
  [`data-outside-volumes`](#data-outside-volumes), and target that node.

no-used-link-hit: |-
  Network faults missed all [links with traffic](faults.md#used-links). List both ends in `nodes`, or target them in a
  plan.

node-behind: |-
  A node's [final reads](clusters.md#final-reads) or its [copy](clusters.md#copies) still lagged at the recovery limit,
  without proving a violation. If the node is only slow, raise `recoverWithin`.

  For a custom workload, differing final reads are only a gap.

node-exited: |-
  A node exited unexpectedly. Fix the crash, or declare a [restart policy](recovery.md#crashes).

node-misspoke: |-
  A program violated [Maelstrom's protocol](../simulator/maelstrom.md#messages). Fix the quoted message, and log only to
  stderr. A violation that cannot affect the verdict is only a warning.

node-restarted: |-
  In a sweep, a node crashed after a fault, and its [restart policy](recovery.md#crashes) brought it back. Read its log if
  it should not crash.

node-stuck: |-
  A simulated node looped, ran out of memory, or flooded the simulation with messages, timers, output or files; see the
  [limits](limits.md). For a long computation, raise `ORDEAL_SIM_TURN_LIMIT_MS`.

node-untested: |-
  | cause | result | remedy |
  |---|---|---|
  | A node never served reads, or never served writes, and did not refuse them [as a healthy follower does](clusters.md#recovery-of-each-node). | `unknown` | Fix the quoted error. If that is by design, let the client report the refusal with `fail`, or [give the node no client](clusters.md#clients). |
  | A node serves nothing although other followers do, or refuses with a different error than they do. | `unknown` | The same. |
  | A [copy](clusters.md#copies) could be read earlier, and now returns errors until the recovery limit. Or all declared copies are always empty or unreadable. | `unknown` | Check the read of a copy. |
  | The run had fewer clients than nodes. | a gap | Raise `--concurrency`. |
  | A spare joined the cluster, but got no client. | a gap | Add it to `clientServices`. |
  | A node did not return after its disk was wiped. | a gap | Read its log. |

nondeterminism: |-
  A simulated failure [did not repeat exactly](../simulator/node-simulation.md#nondeterminism). Look for outside input
  near the first differing event.

not-redacted: |-
  The run had more [secrets](secrets.md#what-is-not-hidden) than Ordeal can track. Review its files before you share them.

not-removed: |-
  Ordeal could not remove something that the run had created. Run `ordeal clean`.

not-replayed: |-
  A simulated failure was not replayed automatically, because the run is long. Use `ordeal replay` to check that it
  reproduces.

not-saved: |-
  A file of the run, such as its results, plan or message log, could not be written. Fix the quoted error.

not-simulated: |-
  A program used a feature that [the simulator refuses](../simulator/node-simulation.md#limits). Turn it off, or use
  `--runtime docker`.

only-unmatched: |-
  A value of `--only` matched no point of the sweep. Compare it with the names in the sweep's report.

opaque-link: |-
  A link is encrypted, or has an unknown [protocol](sweep-protocols.md), so its calls are named only by position. Turn TLS
  off for the test.

operations-failed: |-
  Most operations failed while no fault was active, or all of one kind failed. Fix the quoted error. For timeouts, lower
  `--rate` or raise `--op-timeout`, or set [`load`](recovery.md#load-and-length).

operator-step: |-
  The cluster needed [`afterOutage`](recovery.md#a-step-after-a-full-outage) to recover, so it needs an operator in
  production.

option-ignored: |-
  A flag has no effect in this run, such as `--stop-on-violation` with a model that is checked only at the end.

output-unverified: |-
  A node's image has no `/bin/sh`, so Ordeal cannot detect output that a proxy in front of [the engine](engines.md) has
  cut off. Use an image with a shell.

point-not-reached: |-
  A sweep could not inject a fault, because its point [did not occur again](sweep.md#steps-that-are-not-reached). Add
  actions that reach it.

points-not-swept: |-
  A kind of point, such as calls or file operations, was not swept. A note of the sweep gives the reason.

power-loss-partial: |-
  The run cut the power, but never discarded the unsynced data of a majority at once. The other copies then hide a
  missing sync. Raise `--time-limit`, or run the gate, which has scenarios for this.

quorum-untested: |-
  The run did not test [each quorum](clusters.md#quorums) of a cluster without a visible leader. Either a majority served
  no write within `failoverWithin`, or the run had no full opening, as with a short `--time-limit`. If the config promises
  a failover, a majority that does not serve makes the run `unknown` instead. If your system needs all its nodes, set
  `automaticFailover: false` to skip this opening.

  In [churn](sweep-clusters.md#churn), it means that the writes could not show that each shard serves.

race-not-reached: |-
  In the level [`races`](sweep-races.md#limits), an operation failed throughout one transition, or a
  [premise](sweep-clusters.md#premises) did not occur.

races-omitted: |-
  The level [`races`](sweep-races.md#limits) left out the operations, or some or all delayed functions. The text says why.
  Several shards (`--shard`) cover more functions.

rate-too-low: |-
  The cluster got less than one operation per second for each member. A fault can be as short as a second, so a stale
  read or a second leader may go unnoticed. Raise `--rate`, or `load.rate` in the config.

record-lost: |-
  The run's files could not be written. Free some space, or choose another `--out`.

regression-ambiguous: |-
  A trial of a [regression test](verify.md#regression-tests) had an accepted violation that may be the test's finding in
  another form, a recovery failed again on an overloaded host, the finding never recurred on the unfixed code, or the
  plan [no longer fits the cluster](verify.md#if-the-cluster-has-changed). The test does not count as passed.

regression-skipped: |-
  A [regression test](verify.md#regression-tests) was not run, for example because it is simulated and the gate is real.
  Run it with `ordeal verify NAME`.

rehearsal-failed: |-
  An action was never acknowledged [before the first fault](business-rules.md#the-rehearsal). Correct its request, login
  or test data. `ordeal validate` also stops for this reason if an operation of any other workload never succeeds on the
  healthy cluster.

repeats-finding: |-
  The sweep [skipped faults](sweep-clusters.md#violations) that could only repeat a node's failure to start. Fix that,
  or select those faults with `--only`.

request-unanswered: |-
  A request [never got a response](business-rules.md#late-lost-and-unanswered) after a file fault, although later ones
  did.

requests-missing: |-
  A service in `clientServices` got no request, or none during a fault. The line names the cause:

  * The client cannot use the service, because it declares no port or is of another kind, such as a sentinel. Declare
    the port with `expose` and the members in `groups`, or remove the service from `clientServices`.
  * The config has no `clientServices`, and the service runs the same program as the others on another port. It may be
    a member or a worker, so list the services that serve clients.
  * Its client sent all requests to other nodes. Send each request to the client's own node.
  * The test had too few operations. Raise `--rate` or `--time-limit`.

  If a complete test with enough clients sent it no request, the result is [`node-untested`](#node-untested).

required-operation-missing: |-
  No operation of a required kind succeeded, or the committed transactions include no read or no write. Fix the quoted
  error, or run longer.

retries-exhausted: |-
  A service became healthy only after its [health check](compose.md#health-checks) had used up its retries.
  `docker compose` would have given up, so raise them.

rule-untested: |-
  Part of a business rule could not have failed, for example because clients never competed for a
  [scarce resource](business-rules.md#scarce-resources). The text gives the remedy.

run-unfinished: |-
  `--stop-on-violation` ended the run at an [accepted](exit-codes.md#accept-a-known-failure) violation. Omit that flag.

scenario-not-reached: |-
  A [premise](sweep-clusters.md#premises) of the scenario did not occur. Its checks still count.

  | the `gap` line says | remedy |
  |---|---|
  | `no snapshot install` | [Take frequent snapshots](../clusters/scenarios.md#snapshots), and declare the log line of an install. |
  | `a snapshot replaced the log` | Keep a longer log, such as 50 entries. |
  | `no failover` | See [`no-failover`](#no-failover). |
  | `the majority served no write` | Raise `failoverWithin`. |
  | `the other nodes served no write`, `the other nodes served no read` | Raise `failoverWithin` or `--rate`. |
  | `the node was not elected` | Retry, with equal election priorities. |
  | `the leader changed too early` | Use fewer `--jobs`. |
  | `unknown replicas` | Report roles and shards with `status`. |

scenario-skipped: |-
  The sweep left out a [scenario](sweep-clusters.md#scenarios), or some faults at events. The text says why.

service-unlisted: |-
  A Compose service has the image of a node, and its command or a like name, but is not a node itself. It was started,
  but got no faults, and its data was not checked. Add it to a group, or to `nodes`. If the test does not need it, list
  it in `without`.

service-untested: |-
  A node got no fault. In a gate, it is in no [group](clusters.md#groups) and is not a gateway, it belongs to a shard that
  the sweep did not select, or the sweep lacks a suitable nemesis. Declare its group, or target it in a [plan](faults.md).
  In Kubernetes, it may also be a pod that the selector leaves out.

setting-unused: |-
  No workload of this test uses a client setting that the config or `--option` states. For example, PostgreSQL's
  `reads: standby` does not apply to transactions. Run a workload that [uses it](clients.md#unused-settings), add that
  one to `gateWorkloads`, or remove the setting.

signals-unavailable: |-
  Without `hostPID: true`, Ordeal cannot [crash or pause a pod](attach-kubernetes.md#faults). A kill is then a deletion,
  and the server gets SIGTERM first.

software-changed: |-
  `--accept-changes` [kept results](resuming.md#keeping-the-results-anyway) from before a change. Start again without
  `--resume` to test the current software.

start-abandoned: |-
  A stack or cluster hung or exited during a start without faults, and [the sweep replaced it](sweep.md#how-it-works).
  Set `startWithin` to require that every start succeeds. On [a busy host](sweep-clusters.md#a-busy-host), the cause may
  also be a failed agent.

state-unobserved: |-
  In a sweep without checks, a service receives writes, but
  [its state was not observed](sweep-findings.md#state-that-was-not-observed). Add a check that reads it.

stop-forced: |-
  A node got its stop signal, but was still running after the grace period, and was killed. Its shutdown was therefore
  not tested. Raise the setting that the line names: `stop_grace_period` in Compose, `node.stopGracePeriod` in YAML,
  `stop.graceMs` in TypeScript, or a pod's `terminationGracePeriodSeconds`. MongoDB, for example, needs more than 15 s.

sweep-inconclusive: |-
  The sweep has one of its [further reasons](sweep.md#verdicts), such as a fault whose run was inconclusive. The output
  names the run and its reason.

sweep-unfinished: |-
  The sweep ended before its required levels were complete. Pass `--resume`, or raise `--budget`.

sweep-untested: |-
  A sweep without checks could not test a write. Fix the quoted cause, or [accept it](sweep-findings.md#accept-a-finding).

sync-assumed: |-
  A power loss may have kept some unsynced data, such as that of [the first start](disk-faults.md#the-first-start). If
  `disks.syncFirstStart` is set, try without it.

sync-undeclared: |-
  A server persisted data with `sync` or `syncfs`, although [`disks.fsyncOnly`](disk-faults.md#traced-sync-calls) or its
  driver states otherwise. This run is right, but one on a host without the trace may report a false loss. Set
  `disks: { fsyncOnly: false }`.

syncs-untraced: |-
  [Sync calls could not be traced](disk-faults.md#traced-sync-calls), so a power loss may have discarded data that the
  server had persisted. A violation is then `unknown`. If the server relies only on `fsync` and its relatives, set
  `disks: { fsyncOnly: true }`.

timeout-untested: |-
  A caller never gave up on a [late reply](sweep-findings.md#late-replies) or a [late request](sweep-faults.md#commits),
  so the code that handles its timeout was not tested. For the test, set a timeout of at most 10 s in the caller.

tls-unverified: |-
  A client [accepts any certificate](tls.md#turning-the-check-off). Name the CA in `tls.ca` instead.

topology-unconfirmed: |-
  The run contradicts the declared [topology](clusters.md#topology) or a [group](clusters.md#groups). Correct the
  config, or report each node's role and shard with `status`.

topology-unknown: |-
  No leader was identified, so no fault could target one. If the config states a `topology`, the run is
  [`unknown`](#topology-unconfirmed) instead.

  | setup | remedy |
  |---|---|
  | Every node takes writes, for example because followers forward them to a leader. | Add `status`, or set `topology: leaderless`. |
  | The clients reach nodes without roles through a proxy. | The same. |
  | The nodes do not agree on which of them serves. | Check the nodes' logs. |

tracer-failed: |-
  The tracer that [delays functions](faults.md#delayed-functions) failed on a node, and its breakpoints may have caused a
  crash. Repeat the run.

tunnel-stalled: |-
  [The tunnel](engines.md#the-tunnel) stalled. That is a reason if it happened at the start of half the faults, or in a
  test of availability or liveness, and otherwise a warning. Check the engine's load and connection.

unexplained-election: |-
  During [churn](sweep-clusters.md#churn), an idle cluster without faults held an election. Check that the leader sends
  heartbeats. A busy host, a short election timeout or a preferred leader can also cause it.

unsent-data-kept: |-
  The firewall rules that [drop a node's unsent data](disk-faults.md#connections) could not be applied, so that data may
  have arrived after its power loss. `ordeal doctor` checks iptables.

volumes-retained: |-
  A storage class keeps the volumes of each [fresh namespace](attach-kubernetes.md#fresh-namespaces). Delete them, or use
  a class with the reclaim policy `Delete`.

write-skipped: |-
  A [sweep of your tests](../applications/sweep-tests.md#replays) left out some writes, such as bookkeeping, or a
  statement that only another request of the route makes. To sweep them, add an action.
