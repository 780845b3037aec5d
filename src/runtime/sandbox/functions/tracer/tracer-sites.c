// The desired breakpoints, by file and offset.

#include "tracer.h"

/* Newest first, so that a file that was overwritten in place hides its earlier version. */
static struct file *files;

void add_file(const char *description) {
  struct file *file = resize(NULL, sizeof *file);
  *file = (struct file){.next = files};
  int path_at = 0;
  sscanf(description, "%d %x:%x %lu %n", &file->id, &file->major, &file->minor, &file->inode,
         &path_at);
  file->descriptor = open(description + path_at, O_RDONLY);
  files = file;
}

struct file *find_file(unsigned major, unsigned minor, uint64_t inode) {
  for (struct file *file = files; file != NULL; file = file->next) {
    if (file->major == major && file->minor == minor && file->inode == inode) return file;
  }
  return NULL;
}

size_t first_site_from(const struct file *file, uint64_t offset) {
  size_t low = 0, high = file->sorted_count;
  while (low < high) {
    size_t middle = (low + high) / 2;
    if (file->sites[middle].offset < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

struct site *find_site(const struct file *file, uint64_t offset) {
  size_t index = first_site_from(file, offset);
  bool is_found = index < file->sorted_count && file->sites[index].offset == offset;
  return is_found ? &file->sites[index] : NULL;
}

static struct site *append_site(struct file *file) {
  if (file->count == file->capacity) {
    file->capacity = 2 * file->capacity + 1;
    file->sites = resize(file->sites, file->capacity * sizeof *file->sites);
  }
  return &file->sites[file->count++];
}

static int by_offset(const void *left, const void *right) {
  const struct site *a = left, *b = right;
  return (a->offset > b->offset) - (a->offset < b->offset);
}

void arm_sites(char *description) {
  int id = strtol(description, &description, 10);
  struct file *file = files;
  while (file->id != id) file = file->next;
  for (size_t left = strtoul(description, &description, 10); left > 0; left--) {
    uint64_t offset = strtoul(description, &description, 10);
    uint32_t hold_ms = strtoul(description, &description, 10);
    struct site *site = find_site(file, offset);
    if (site == NULL) site = append_site(file);
    *site = (struct site){.offset = offset, .hold_ms = hold_ms, .is_armed = true};
  }
  if (file->sorted_count == file->count) return;
  qsort(file->sites, file->count, sizeof *file->sites, by_offset);
  file->sorted_count = file->count;
}

void disarm_sites(void) {
  for (struct file *file = files; file != NULL; file = file->next) {
    for (size_t index = 0; index < file->count; index++) file->sites[index].is_armed = false;
  }
}
