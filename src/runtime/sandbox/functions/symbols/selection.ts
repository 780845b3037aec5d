// Selects the functions and calls that are worth a delay. Each one costs time in a sweep.

/** A group that matches any of the whitespace-separated patterns. */
export function anyOf(patterns: TemplateStringsArray): string {
  return `(?:${patterns.raw.join('').trim().split(/\s+/).join('|')})`;
}

/** A bare "log" is absent, because it often means a replicated or write-ahead log. */
const HELPERS = new RegExp(
  anyOf`[aA]ssert [pP]anic(?:f|\b) [lL]ogger(?:::|\)\.) ::logv2:: serverLog printf
    \blog_?(?:[dD]ebug|[iI]nfo|[wW]arn|[eE]rror) (?:\b|_)[xz]?(?:m|c|re)alloc ^[xz]free ^_?sds`,
);

/** False for the program's own helpers for assertions, logging, allocation and strings. */
export function ownCallMatters(name: string): boolean {
  return !HELPERS.test(name);
}

/** Listed, because a user's module may also have a path without a domain. */
const GO_STANDARD = anyOf`archive bufio bytes cmp compress container context crypto database debug
  embed encoding errors expvar flag fmt go hash html image index internal io iter log maps math mime
  net os path plugin reflect regexp runtime slices sort strconv strings sync syscall testing text
  time type unicode unique vendor weak`;
/** Path elements of libraries for logging, metrics, serialisation, RPC and flags. */
const GO_LIBRARIES = anyOf`(?:google\.)?golang\.org go\.uber\.org
  logutil logrus zerolog go-hclog capnslog glog klog go-logr go-humanize go-systemd
  prometheus/(?:client_\w+|common|procfs) go-metrics beorn7 go\.open(?:telemetry|census)\.io
  protobuf json-iterator modern-go go-json ugorji (?:go-)?msgpack msgp yaml toml mapstructure go-cty hcl
  klauspost snappy lz4 xxhash grpc-ecosystem cmux spf13 urfave`;
const GO_FOREIGN = new RegExp(`^_cgo|^${GO_STANDARD}(?:/|[.:][^/]*$)|(?:^|/)${GO_LIBRARIES}[./%]`);
const GO_INITIALISER = /(?:^|\/)[^./]+\.(?:map\.)?init(?:\.\d+)?$/;
const GO_FORMATTER = /\.(?:String|GoString|Error)$/;
const GO_GENERATED_FILE = /(?:\.pb(?:\.\w+)?|_cgo_gotypes)\.go$/;
const GO_CALLS = new RegExp(
  `^${anyOf`runtime\.(?:chansend|chanrecv|closechan|select|newproc|Gosched|deferreturn)
    (?:internal/)?sync[./](?!.*(?:Slow|Pool|fatal|throw)) time\.(?:Sleep|After|NewTi|\(\*Ti[mc]k?er)
    os\.(?!Is|Getenv|Exit|underlying) syscall\. io[./] bufio\.\( database/sql\.
    net(?:/http|/rpc)?\.(?:Dial|Listen|\(\*\w*(?:[cC]onn|Listener|Client|Dialer|Server|Transport)\))
    .*(?:golang\.org/x/sy(?:nc|s)/|grpc\.\(\*(?:ClientConn|Server)\)|\._Cfunc_)`}`,
);

export function isOwnGoName(name: string): boolean {
  return !GO_FOREIGN.test(name) && !GO_INITIALISER.test(name) && !GO_FORMATTER.test(name);
}

/** `member` is the name of a function in the file, and identifies the package. */
export function isOwnGoSource(path: string, member: string): boolean {
  return path.endsWith('.go') && !GO_GENERATED_FILE.test(path) && !GO_FOREIGN.test(member);
}

/** Whether this library function synchronises, starts a thread or does I/O. */
export function goCallMatters(name: string): boolean {
  return GO_CALLS.test(name);
}

const NAMESPACES = anyOf`std __gnu_\w+ __cxxabiv1 boost asio absl tcmalloc
  core alloc __rustc compiler_builtins panic_unwind hashbrown gimli addr2line object miniz_oxide
  rustc_demangle adler2? memchr tokio(?:_\w+)? mio futures(?:_\w+)? parking_lot\w* crossbeam\w* bytes
  fmt spdlog log slog env_logger tracing(?:_\w+)? anyhow prometheus opentelemetry
  google nlohmann rapidjson YAML \w*serde\w* prost protobuf icu_\d+ regex\w* snappy
  grpc\w* tonic hyper h2 rustls gflags clap\w*`;
const C_LIBRARIES = anyOf`_rjem je ZSTD HUF FSE LZ4 grpc gpr upb hdr
  OPENSSL ossl SSL CRYPTO EVP ERR BIO BN EC RSA PEM OBJ ASN1 X509`;
const C_LIBRARY = new RegExp(`^${C_LIBRARIES}_`);
const C_PREFIXES = anyOf`_GLOBAL_ _Unwind_ _IO_ _dl_ _Z[TG] XXH tc_(?:\w*alloc|free|new|delete) operator\b
  _?mi_(?:\w*alloc|free|heap|page|segment|arena|os_)
  __(?:libc|cx[ax]|gxx|gcc|clang|static_init|tcf|tls|stack_chk|aarch64|x86|rust|errno|ctype|assert)`;
const C_NAMES = anyOf`call_(?:weak_fn|fini) _start _init _fini __dynamic_cast __\w+_chk __[a-z]+[dst][fi][23]
  [xz]?(?:malloc|calloc|realloc|free|strdup) mem(?:cpy|move|set|cmp|chr)
  strn?(?:len|cpy|cat|cmp|casecmp|r?chr|str|error|tou?ll?) v?(?:f|s|sn|as)?printf puts abort exit`;
/** Names that could not be demangled still begin with their namespace. */
const MANGLED = String.raw`_Z+N?[VKRO]*(?:S[tabsiod]|\d+${NAMESPACES}\d)`;
const NATIVE_FOREIGN = new RegExp(
  `^(?:$|${NAMESPACES}::|${C_LIBRARIES}_|${C_PREFIXES}|${C_NAMES}$|${MANGLED})`,
);
const C_CALLS = anyOf`pthread_(?:create|join|once|kill|cancel|\w+(?:lock|wait|signal|broadcast))
  (?:sem|mtx|cnd|thrd|aio|io_uring|epoll|eventfd)_\w+ aarch64_(?:cas|swp|ld)\w+
  [pf]?(?:read|write)v? f?open f?close f(?:data)?sync msync sync_file_range fflush f?truncate
  (?:posix_)?fallocate rename (?:un|sym)?link remove (?:mk|rm|open|read)dir [fl]?stat access flock
  m(?:un)?map send(?:to|msg|file)? recv(?:from|msg)? connect accept4? shutdown p?poll select
  fork kill waitpid (?:u|nano|clock_nano)?sleep sched_yield syscall SSL_(?:read|write)`;
const SCOPED_CALLS = anyOf`\w*[mM]utex\w* \w*_lock lock_guard (?:Raw)?RwLock condition_variable\w*
  Cond[vV]ar j?thread this_thread _*atomic\w* _*future\w* promise function::operator\(\)
  filesystem basic_filebuf flush fs net mpsc mpmc oneshot notify \w*semaphore channel spawn\w*
  post\w* dispatch cancel\w* async_\w+`;
const NATIVE_CALLS = new RegExp(
  `^_*(?:libc_)?${C_CALLS}(?:at)?(?:64)?(?:_chk|_?2)?$|::${SCOPED_CALLS}(?:::|$)`,
);

/** Whether the name has the prefix of a general-purpose C library, such as jemalloc. */
export function isCLibraryName(name: string): boolean {
  return C_LIBRARY.test(name);
}

export function isOwnNativeName(name: string): boolean {
  return !NATIVE_FOREIGN.test(name) && !name.endsWith('::fmt');
}

/** Whether this library function synchronises, starts a thread or does I/O. */
export function nativeCallMatters(name: string): boolean {
  return NATIVE_CALLS.test(name);
}
