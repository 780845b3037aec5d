// Demangling, and the classification of functions and files by name.

import { expect, it } from 'vitest';
import { demangle } from '../../../../src/runtime/sandbox/functions/symbols/demangle.ts';
import {
  isSystemLibrary,
  managedRuntimeOf,
} from '../../../../src/runtime/sandbox/functions/symbols/program.ts';
import {
  goCallMatters,
  isOwnGoName,
  isOwnNativeName,
  nativeCallMatters,
  ownCallMatters,
} from '../../../../src/runtime/sandbox/functions/symbols/selection.ts';

it.each([
  ['apply.isra.0', 'apply'],
  ['_ZL5applyi.part.0', 'apply'],
  ['_ZNK2db5Store3getB5cxx11Ei', 'db::Store::get'],
  ['_ZN2db12_GLOBAL__N_15StoreD2Ev', 'db::Store::~Store'],
  ['_ZN2db3MapISt6vectorIiSaIiEELi12EPFviEEixEi', 'db::Map::operator[]'],
  ['_ZZN2db3runERKNS_3JobEENKUlvE0_clEv', 'db::run::{lambda#2}::operator()'],
  ['_ZN2db5Store3put17h0123456789abcdefE.llvm.1', 'db::Store::put'],
  [
    '_ZN47_$LT$db..Log$LT$T$GT$$u20$as$u20$core..Drop$GT$4drop17h0123456789abcdefE',
    'db::Log::drop',
  ],
  ['_RNvMs_Cs4Cv8Wi1oAIB_7mycrateNtB4_7Example3foo', 'mycrate::Example::foo'],
  ['_RNCINvC2db3runTjRShEKj1_E0', 'db::run::{{closure}}'],
  ['_ZN2db99cut', '_ZN2db99cut'],
  ['_RNvI', '_RNvI'],
])('demangles %s', (symbol, name) => {
  expect(demangle(symbol)).toBe(name);
});

it.each(['_ZZ', '_Z1aIJ', '_RI', '_RR'])(
  'does not overflow the stack on deep nesting: %s',
  (start) => {
    const symbol = start.padEnd(2_048, start.at(-1));
    expect(demangle(symbol)).toBe(symbol);
  },
);

it.each([
  {
    selects: isOwnGoName,
    yes: ['go.etcd.io/bbolt.(*DB).init', 'server/log.Append', 'main.run.func1'],
    no: ['net/http.Get', 'go:buildid', 'a.io/b/vendor/go.uber.org/zap.New', 'main.init.0'],
  },
  {
    selects: goCallMatters,
    yes: ['sync.(*Cond).Wait', 'runtime.selectgo', 'os.Rename'],
    no: ['runtime.newobject', 'sync.(*Mutex).lockSlow', 'fmt.Sprintf'],
  },
  {
    selects: isOwnNativeName,
    yes: ['nuraft::peer::send', '__wt_txn_commit', 'freeClient'],
    no: ['std::sort', 'tokio::spawn', '_GLOBAL__sub_I_main', '_ZThn8_N1a1bEv', '_ZN5boost3anyIX'],
  },
  {
    selects: nativeCallMatters,
    yes: ['std::mutex::lock', 'std::condition_variable::notify_all', 'pwrite64'],
    no: ['std::shared_ptr::reset', 'operator new', 'memcpy'],
  },
  { selects: ownCallMatters, yes: ['appendLog', 'freeClient'], no: ['_serverAssert', 'db_malloc'] },
  {
    selects: isSystemLibrary,
    yes: ['/lib/libc.so.6', '/lib/ld-musl-x86_64.so.1', '/lib/libstdc++.so (deleted)'],
    no: ['/usr/lib/libraft.so.2', '/usr/lib/libcluster.so', '/bin/ldap-server'],
  },
])('classifies $yes', ({ selects, yes, no }) => {
  expect([...yes, ...no].filter(selects)).toEqual(yes);
});

it.each([
  ['/opt/jdk/lib/server/libjvm.so', 'JVM'],
  ['/erts/bin/beam.smp', 'BEAM'],
  ['/usr/bin/python3.11', 'Python'],
  ['/usr/bin/node', 'Node.js'],
  ['/node/node-server', null],
])('names the runtime of %s', (path, runtime) => {
  expect(managedRuntimeOf(['/lib/libc.so.6', path])).toBe(runtime);
});
