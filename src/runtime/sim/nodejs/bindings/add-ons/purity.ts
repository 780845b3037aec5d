// Decides from an add-on's imports whether it only computes. Any unlisted import prevents that.

const PURE: readonly RegExp[] = [
  // Node-API, except for the functions that call the program at a time of the host's choice.
  /^(napi|node_api)_(?!.*threadsafe|get_uv_event_loop|async_init|cancel_async_work|post_finalizer)/,
  /^_ZNK?2v8(5Array|6String|7Isolate10GetCurrent)/,
  // Memory, strings and numbers, and their fortified variants.
  /^((m|c|re|aligned_)alloc|free|posix_memalign|bcmp|qsort|bsearch|ato(f|i|ll?)|to(low|upp)er)$/,
  /^(__)?(mem(cpy|move|set(_s|_pattern16)?|cmp|r?chr|mem)|(explicit_)?bzero|v?sn?printf)(_chk)?$/,
  /^(__(isoc\d+_)?)?(str[nl]?(len|(case)?cmp|cpy|cat|dup|r?chr|str|c?spn|to(d|f|u?ll?))|sscanf)(_chk)?$/,
  /^(a?(sin|cos|tan)h?|atan2|(ld|fr)?exp2?|log(2|10|1p)?|pow|sqrt|floor|ceil|l?round|trunc|fmod)f?$/,
  // Threads that share the computation of one call.
  /^pthread_(create|join|exit|once|mutex_(init|destroy|lock|unlock)|key_\w+|[gs]etspecific)$/,
  // Support code of compilers and linkers.
  /^(_ITM_|_Unwind_|_Jv_|_tlv_|__(cxa|gxx|gmon|stack_chk|assert|ctype)_|_+chkstk_)/,
  /^(abort|dyld_stub_binder|__(errno_location|error|tls_get_addr|dynamic_cast|libc_single_threaded))$/,
  /^(__getauxval|__pthread_key_create|__(de)?register_frame_info)$/,
  // C++: allocation, type information, exceptions, strings and containers.
  /^_Z(n[aw]|d[al]|T[IS]|TVN10__cxxabiv1|St(\d+__throw_|9terminate|7nothrow|11_Hash_bytes))/,
  /^_Z(NK?|TV)St\d+(exception|bad_|(logic|length|runtime)_error|out_of_range|invalid_argument)/,
  /^_ZN?K?(Ss|St(7__cxx11|3__1)(12basic_stringI|12__next_prime)|St\d+_Rb_tree_|St8__detail)/,
];

/** The imports that best explain a refusal. */
const EFFECTS: readonly (readonly [effect: string, symbol: RegExp])[] = [
  ['can do I/O', /^(f?open(at)?|p?write|p?read|f(data)?sync|socket|connect)(64)?$/],
  ["can read the host's clock", /^(time|gettimeofday|clock_gettime|mach_absolute_time)$/],
  ["can use the host's randomness", /^(getrandom|getentropy|arc4random\w*|rand(om)?|RAND_bytes)$/],
];

/** Returns a clause that follows "it", or null if the add-on only computes. */
export function findImpurity(symbols: readonly string[] | null): string | null {
  if (symbols === null) return 'is not a readable 64-bit ELF or Mach-O library';
  const others = symbols.filter((symbol) => !PURE.some((pattern) => pattern.test(symbol))).sort();
  for (const [effect, pattern] of EFFECTS) {
    const symbol = others.find((each) => pattern.test(each));
    if (symbol !== undefined) return `imports ${symbol}, so it ${effect}`;
  }
  if (others.length > 0) return `imports ${others[0]}, so it may do more than compute`;
  return symbols.some((symbol) => symbol.startsWith('napi_')) ? null : 'does not use Node-API';
}
