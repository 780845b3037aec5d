// Makes the code of a process match the desired breakpoints. It reads what is there instead of
// remembering it, because a forked child has the breakpoints of an unknown earlier time.

#include "tracer.h"

#define PAGE_BYTES 4096

/* Keeps the previous mappings if none are listed, as after the main thread has exited. */
static void read_mappings(struct process *process) {
  FILE *maps = fopen(proc_path(process->id, "maps"), "r");
  if (maps == NULL) return;
  char *line = NULL;
  size_t capacity = 0, count = 0;
  while (getline(&line, &capacity, maps) > 0) {
    struct mapping mapping;
    unsigned major, minor;
    uint64_t inode;
    int fields = sscanf(line, "%lx-%lx r%*cxp %lx %x:%x %lu", &mapping.start, &mapping.end,
                        &mapping.offset, &major, &minor, &inode);
    mapping.file = fields == 6 ? find_file(major, minor, inode) : NULL;
    if (mapping.file != NULL) {
      process->mappings = resize(process->mappings, (count + 1) * sizeof mapping);
      process->mappings[count++] = mapping;
    }
    process->mapping_count = count;
  }
  free(line);
  fclose(maps);
}

const struct mapping *find_mapping(const struct process *process, uint64_t address) {
  for (size_t index = 0; index < process->mapping_count; index++) {
    const struct mapping *mapping = &process->mappings[index];
    if (mapping->start <= address && address < mapping->end) return mapping;
  }
  return NULL;
}

/*
 * Since Linux 7.1, a write needs the file of a traced thread that still has this memory. The main
 * thread may have been detached first. A vfork child may have left the memory to its parent, by exec
 * or exit, and then needs no write.
 */
bool write_code(const struct process *process, const void *bytes, size_t count, uint64_t address) {
  /* Zero means that the process has ended. */
  bool is_written = pwrite(process->memory, bytes, count, address) >= 0, is_needed = false;
  for (const struct thread *each = threads; each != NULL && !is_written; each = each->next) {
    if (each->process != process) continue;
    int memory = open(proc_path(each->id, "mem"), O_RDWR);
    if (memory < 0) {
      is_needed |= errno != ESRCH && errno != ENOENT;
      continue;
    }
    uint8_t byte;
    is_needed |= pread(memory, &byte, 1, address) == 1;
    /* After exec, the main thread's id is that of another program. */
    is_written = each->id != process->id && pwrite(memory, bytes, count, address) > 0;
    close(memory);
  }
  return is_written || !is_needed;
}

/* Stops at the first failure, which the agent detects by reading the memory. */
void write_requested(char *description) {
  const struct process *process = find_process(atoi(strsep(&description, " ")));
  while (process != NULL && description != NULL) {
    uint64_t address = strtoull(strsep(&description, " "), NULL, 10);
    const char *hex = strsep(&description, " ");
    uint8_t bytes[PAGE_BYTES];
    size_t count = 0;
    while (count < sizeof bytes && sscanf(hex + 2 * count, "%2hhx", &bytes[count]) == 1) count++;
    if (!write_code(process, bytes, count, address)) return;
  }
}

/*
 * Returns the code of a limit, or NULL. The threads can keep running: each instruction changes in
 * its first byte only, which is atomic.
 */
static const char *update_page(const struct process *process, const struct mapping *mapping,
                               uint64_t offset) {
  const struct file *file = mapping->file;
  const struct site *first = file->sites + first_site_from(file, offset);
  const struct site *end = file->sites + first_site_from(file, offset + PAGE_BYTES);
  if (first == end) return NULL;
  uint64_t address = mapping->start + offset - mapping->offset;
  uint8_t original[PAGE_BYTES] = {0}, current[PAGE_BYTES], desired[PAGE_BYTES];
  if (pread(process->memory, current, PAGE_BYTES, address) != PAGE_BYTES) return NULL;
  if (pread(file->descriptor, original, PAGE_BYTES, offset) <= 0) return "modified";

  memcpy(desired, current, PAGE_BYTES);
  for (const struct site *site = first; site < end; site++) {
    size_t at = site->offset - offset;
    if (desired[at] == INT3) desired[at] = original[at];
  }
  bool had_breakpoints = memcmp(desired, current, PAGE_BYTES) != 0;
  bool is_verified = memcmp(desired, original, PAGE_BYTES) == 0;
  const char *limit = NULL;
  for (const struct site *site = first; site < end; site++) {
    if (!site->is_armed || process->phase != TRACED) continue;
    if (is_verified) desired[site->offset - offset] = INT3;
    else limit = "modified";
  }
  if (memcmp(desired, current, PAGE_BYTES) == 0) return limit;
  if (write_code(process, desired, PAGE_BYTES, address)) return limit;
  if (had_breakpoints) printf("failure %d unrestored\n", process->id);
  return "unwritable";
}

void update_breakpoints(struct process *process) {
  read_mappings(process);
  process->handles_sigtrap = handles_sigtrap(process->id);
  const char *limit = NULL;
  for (size_t index = 0; index < process->mapping_count; index++) {
    const struct mapping *mapping = &process->mappings[index];
    for (uint64_t at = 0; at < mapping->end - mapping->start; at += PAGE_BYTES) {
      const char *page_limit = update_page(process, mapping, mapping->offset + at);
      if (page_limit != NULL) limit = page_limit;
    }
  }
  if (process->phase != TRACED) return;
  if (limit != NULL) printf("limit %d %s\n", process->id, limit);
  if (limit == NULL || strcmp(limit, "modified") == 0) printf("armed %d\n", process->id);
}
