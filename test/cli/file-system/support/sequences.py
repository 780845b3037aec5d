"""Seeded sequences of file operations. The same seed gives the same calls on any file system."""

import ctypes, errno, mmap, os, random, stat, zlib

libc = ctypes.CDLL(None, use_errno=True)
PAGE = 4096
AT_FDCWD = -100
AT_SYMLINK_FOLLOW = 0x400
FILES = ['a', 'b', 'c', 'd/a', 'd/b', 'e/a', 'd/d/a']
DIRECTORIES = ['d', 'e', 'd/d']
# Allocate, allocate and keep the size, punch a hole, zero a range.
ALLOCATIONS = [0, 0x01, 0x03, 0x10]
ZEROING = 0x12
WEIGHTS = dict(
    open=5, close=1, write=8, read=3, truncate=2, allocate=2, map=2, direct=1, sync_write=1,
    rewrite=1, replace=1, rename=3, rename_directory=1, link=1, symlink=1, unlink=2, mkdir=2,
    rmdir=1, chmod=1, stat=2, sync=2, sync_directory=1, sync_range=2, sync_all=0.3, xattr=2,
    temporary=1, overwrite=3,
)


def checked(result):
    if result != 0:
        raise OSError(ctypes.get_errno(), 'system call')


def write_file(path, flags, data, offset=0):
    file = os.open(path, os.O_WRONLY | os.O_CREAT | flags, 0o644)
    try:
        return os.pwrite(file, data, offset)
    finally:
        os.close(file)


def sync_path(path):
    file = os.open(path, os.O_RDONLY)
    try:
        os.fsync(file)
    finally:
        os.close(file)


def sync_file_range(file, flags=7, offset=0, length=0):
    checked(libc.sync_file_range(file, ctypes.c_long(offset), ctypes.c_long(length), flags))


def link_descriptor(file, path):
    checked(libc.linkat(AT_FDCWD, b'/proc/self/fd/%d' % file, AT_FDCWD, os.fsencode(path), AT_SYMLINK_FOLLOW))


def aligned(data):
    buffer = mmap.mmap(-1, len(data))
    buffer.write(data)
    return buffer


def snapshot(root):
    """Maps each path and extended attribute to its kind and content."""
    found = {}
    for entry in os.scandir(root):
        if entry.is_symlink():
            found[entry.name] = ('link', os.readlink(entry).encode())
        elif entry.is_dir():
            found[entry.name] = ('directory', b'')
            found.update({f'{entry.name}/{path}': one for path, one in snapshot(entry).items()})
        else:
            with open(entry, 'rb') as file:
                found[entry.name] = ('file', file.read())
            for name in os.listxattr(entry):
                if name.startswith('user.'):
                    found[f'{entry.name}:{name}'] = ('xattr', os.getxattr(entry, name))
    return found


class Sequence:
    def __init__(self, root, seed):
        self.root = root
        self.random = random.Random(seed)
        self.writes = 0
        self.zeroed = set()
        os.mkdir(f'{root}/d')
        self.files = [os.open(f'{root}/a', os.O_RDWR | os.O_CREAT, 0o644)]

    def run(self, count, without=()):
        """Returns the name and the result or error of each operation."""
        names = [name for name in WEIGHTS if name not in without]
        chosen = self.random.choices(names, [WEIGHTS[name] for name in names], k=count)
        return [[name, self.attempt(name)] for name in chosen]

    def attempt(self, name):
        try:
            return getattr(self, name)()
        except OSError as error:
            return errno.errorcode[error.errno]

    def end(self):
        for file in self.files:
            os.close(file)

    def path(self, names=FILES):
        unusual = FILES + DIRECTORIES + ['n' * 255, 'n' * 256, 'é\udcff']
        return f'{self.root}/{self.random.choice(names if self.random.randrange(10) else unusual)}'

    def file(self):
        return self.random.choice(self.files)

    def offset(self):
        return self.random.choice([0, 512, PAGE, self.random.randrange(5 * PAGE)])

    def data(self, length=None):
        """Each write has its own nonzero byte."""
        self.writes += 1
        return bytes([1 + self.writes % 255]) * (length or 1 + self.offset())

    def open(self):
        flag = self.random.choice([0, 0, os.O_APPEND, os.O_TRUNC, os.O_EXCL])
        self.files.append(os.open(self.path(), os.O_RDWR | os.O_CREAT | flag, 0o644))
        if len(self.files) > 5:
            self.close()

    def close(self):
        if len(self.files) > 1:
            os.close(self.files.pop(0))

    def write(self):
        return os.pwrite(self.file(), self.data(), self.offset())

    def overwrite(self):
        file = self.file()
        return os.pwrite(file, self.data(1), self.offset() % max(1, os.fstat(file).st_size))

    def read(self):
        file = self.file()
        # Otherwise the kernel's cache would answer.
        os.posix_fadvise(file, 0, 0, os.POSIX_FADV_DONTNEED)
        return zlib.crc32(os.pread(file, 8 * PAGE, self.offset()))

    def truncate(self):
        os.ftruncate(self.file(), self.offset())

    def allocate(self):
        start, length = ctypes.c_long(self.offset()), ctypes.c_long(1 + self.offset())
        file, mode = self.file(), self.random.choice(ALLOCATIONS)
        checked(libc.fallocate(file, mode, start, length))
        if mode & ZEROING:
            self.zeroed.add(os.fstat(file).st_ino)

    def map(self):
        file = self.file()
        if os.fstat(file).st_size == 0:
            return 'empty'
        with mmap.mmap(file, 0) as memory:
            start = self.offset() % len(memory)
            data = self.data()[: len(memory) - start]
            memory[start : start + len(data)] = data
            if self.random.randrange(2):
                memory.flush()
            return zlib.crc32(memory)

    def direct(self):
        flags = os.O_DIRECT | self.random.choice([0, os.O_DSYNC])
        return write_file(self.path(), flags, aligned(self.data(PAGE)), PAGE * self.random.randrange(4))

    def sync_write(self):
        flag = self.random.choice([os.O_SYNC, os.O_DSYNC])
        return write_file(self.path(), flag, self.data(), self.offset())

    def rewrite(self):
        return write_file(self.path(), os.O_TRUNC, self.data())

    def replace(self):
        write_file(f'{self.root}/new', 0, self.data())
        os.rename(f'{self.root}/new', self.path())

    def rename(self, names=FILES):
        old, new = os.fsencode(self.path(names)), os.fsencode(self.path(names))
        # 1 is RENAME_NOREPLACE, and 2 is RENAME_EXCHANGE.
        checked(libc.renameat2(AT_FDCWD, old, AT_FDCWD, new, self.random.choice([0, 0, 1, 2])))

    def rename_directory(self):
        self.rename(DIRECTORIES)

    def link(self):
        os.link(self.path(), self.path())

    def symlink(self):
        os.symlink(self.random.choice('abc'), self.path())

    def unlink(self):
        os.unlink(self.path())

    def mkdir(self):
        os.mkdir(self.path(DIRECTORIES))

    def rmdir(self):
        os.rmdir(self.path(DIRECTORIES))

    def chmod(self):
        os.fchmod(self.file(), 0o600 | self.random.randrange(0o100))

    def stat(self):
        found = os.fstat(self.file()) if self.random.randrange(2) else os.lstat(self.path())
        if stat.S_ISDIR(found.st_mode):
            return [found.st_mode]
        return [found.st_mode, found.st_size, found.st_nlink]

    def xattr(self):
        file, name = self.file(), self.random.choice(['user.a', 'user.b'])
        if self.random.randrange(4):
            flag = self.random.choice([0, 0, os.XATTR_CREATE, os.XATTR_REPLACE])
            os.setxattr(file, name, self.data(self.random.choice([1, 300])), flag)
        else:
            os.removexattr(file, name)
        return zlib.crc32(os.getxattr(file, name))

    def temporary(self):
        self.files.append(os.open(self.root, os.O_TMPFILE | os.O_RDWR, 0o644))
        os.write(self.files[-1], self.data())
        link_descriptor(self.files[-1], self.path())

    def sync_range(self):
        sync_file_range(self.file(), 7, self.offset(), self.offset())

    def sync_all(self):
        checked(libc.syncfs(self.file()))

    def sync(self):
        self.random.choice([os.fsync, os.fdatasync])(self.file())

    def sync_directory(self):
        sync_path(self.path(['.'] + DIRECTORIES))


def digest(root):
    return {path: [kind, len(data), zlib.crc32(data)] for path, (kind, data) in snapshot(root).items()}


def trace(root, seed, count):
    """Runs a sequence in a new directory, and then syncs all of it."""
    os.mkdir(root)
    sequence = Sequence(root, seed)
    results = sequence.run(count)
    sequence.end()
    tree = digest(root)
    for path in ['..', '.'] + [path for path in tree if tree[path][0] in ('file', 'directory')]:
        sync_path(f'{root}/{path}')
    return dict(results=results, tree=tree)
