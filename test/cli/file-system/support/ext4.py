"""Real ext4 as an oracle. A copy of a loop device's file holds only what reached the device.

Run this in a private mount namespace: `mount -o loop` frees its device when the mount goes away.
"""

import contextlib, os, shutil, stat, subprocess, time
from sequences import Sequence, snapshot, sync_file_range, sync_path

# The kernel may write back at any time. A difference counts only if every run shows it.
RUNS = 3
CLOCK_REALTIME_COARSE = 5
WAIT_BEFORE = 1
IS_ZERO = bytes([1] + [0] * 255)


@contextlib.contextmanager
def mounted(template, path):
    shutil.copyfile(template, f'{path}.image')
    os.mkdir(path)
    subprocess.run(['mount', '-n', '-t', 'ext4', '-o', 'loop,commit=600', f'{path}.image', path], check=True)
    try:
        yield path
    finally:
        subprocess.run(['umount', '-n', '--lazy', path], check=True)
        os.rmdir(path)
        os.unlink(f'{path}.image')


def create_template(folder):
    subprocess.run(['mount', '-n', '-t', 'tmpfs', 'images', folder], check=True)
    # `encrypt` turns off large folios, with which newer kernels write more pages than requested.
    subprocess.run(['mkfs.ext4', '-q', '-j', '-Oencrypt', '-b4096', f'{folder}/empty', '9M'], check=True, capture_output=True)
    return f'{folder}/empty'


class SettledSequence(Sequence):
    """Removes two races of ext4: writeback in progress, and timestamps that have not advanced."""

    def __init__(self, root, seed):
        super().__init__(root, seed)
        self.watched = {}

    def attempt(self, name):
        result = super().attempt(name)
        for folder, _, names in os.walk(self.root):
            for path in [f'{folder}/{one}' for one in names]:
                found = os.lstat(path)
                # They stay open, because a close can start writeback.
                if stat.S_ISREG(found.st_mode) and found.st_ino not in self.watched:
                    self.watched[found.st_ino] = os.open(path, os.O_RDONLY)
        for file in [*self.watched.values(), *self.files]:
            sync_file_range(file, WAIT_BEFORE)
        if name.startswith('sync') or name in ('direct', 'map'):
            now = time.time()
            while time.clock_gettime(CLOCK_REALTIME_COARSE) <= now:
                os.sched_yield()
        return result

    def end(self):
        self.files += self.watched.values()
        super().end()


def run_until_sync(root, seed, kind=Sequence):
    sequence = kind(root, seed)
    # `read` evicts pages, which writes them back without a sync.
    sequence.run(40, without=['read'])
    sequence.sync()
    return sequence


def run_past_sync(root, seed):
    """Uses a new process, because `syncfs` applies to all volumes that its caller has used."""
    if os.fork() == 0:
        sequence = run_until_sync(root, seed)
        sequence.run(10, without=['sync', 'sync_directory', 'sync_write', 'sync_all', 'direct', 'map'])
        os._exit(0)
    assert os.wait()[1] == 0


def crash_on_ext4(template, seed):
    """Returns the tree at the last sync, the tree after a power loss then, and the files with a zeroed range."""
    with mounted(template, f'{template}-live') as live:
        os.rmdir(f'{live}/lost+found')
        sync_path(live)
        sequence = run_until_sync(live, seed, SettledSequence)
        with mounted(f'{live}.image', f'{template}-crashed') as crashed:
            sequence.end()
            written = snapshot(live)
            files = [path for path in written if written[path][0] == 'file']
            zeroed = [path for path in files if os.lstat(f'{live}/{path}').st_ino in sequence.zeroed]
            return written, snapshot(crashed), zeroed


def equal_bytes(data, other):
    """A mask with one bit for each byte of `data` that is the same in `other`."""
    difference = int.from_bytes(data, 'little') ^ int.from_bytes(other[: len(data)], 'little')
    return int.from_bytes(difference.to_bytes(len(data), 'little').translate(IS_ZERO), 'little')


def survivors(written, tree):
    """Which names, whole contents and nonzero bytes of `written` are in `tree`, as masks."""
    masks = {('names', '/'): int(written.keys() == tree.keys())}
    for path, (kind, data) in written.items():
        found_kind, found = tree.get(path, (None, b''))
        masks['name', path] = int(found_kind == kind)
        masks['content', path] = int(found_kind == kind and found == data)
        masks['bytes', path] = equal_bytes(data, found) & ~equal_bytes(data, b'')
    return masks


def compare(template, root, seed):
    """`root` has run `run_past_sync` and lost power."""
    actual = snapshot(root)
    always, ever = {}, {}
    for _ in range(RUNS):
        written, tree, zeroed = crash_on_ext4(template, seed)
        kept = survivors(written, actual)
        for key, mask in survivors(written, tree).items():
            always[key] = always.get(key, mask) & mask
            ever[key] = ever.get(key, mask) | mask
        if tree == actual:
            break
    everything = survivors(written, written)
    files = [('bytes', path) for path in written if written[path][0] == 'file']
    # Linux 7.3 loses the edges of a zeroed range, which earlier kernels and the model keep.
    varying = [(part, path) for path in zeroed for part in ('content', 'bytes')]
    return dict(
        wronglyLost=[f'seed {seed}: {key}' for key in kept if always[key] & ~kept[key]],
        wronglyKept=[f'seed {seed}: {key}' for key in kept if kept[key] & ~ever[key] and key not in varying],
        hasDurableData=any(always[key] for key in files),
        hasLostData=any(everything[key] & ~always[key] & ~kept[key] for key in files),
    )
