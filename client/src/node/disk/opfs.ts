import { DiskError, GroupCommitDisk } from '@quorate/runtime';
import { retryOnce, withTimeout } from '../../browser/request.js';
import { deferToNextTask } from './defer.js';
import type { OpenDiskOptions, OpenedDisk } from './opened-disk.js';
import { domExceptionName, logFileNames, nullIfNotFound, opfsRootName } from './opfs-folder.js';
import { openWal, type WalFile, type WalFiles } from './wal.js';

/**
 * The retry interval for locked files. A killed worker's handles are released after about 5 ms, and a closed
 * tab's after 30-100 ms.
 */
const heldRetryMs = 10;
const defaultHeldTimeoutMs = 2_000;
/**
 * How long to wait for OPFS when creating a node's disk before falling back to IndexedDB. A disk that already
 * exists in OPFS is opened without a timeout, because there is nothing to fall back to.
 */
const opfsTimeoutMs = 5_000;
/**
 * The interval at which an open disk looks up its directory. In a private window, Chromium discards the directory
 * tree after ten minutes without a lookup, even if files are open. A reloaded tab would then be a new node.
 */
const keepAliveMs = 60_000;

/** Returns whether this worker has the API for synchronous file access, which needs a secure context. */
export function hasOpfsApi(): boolean {
  if (!isSecureContext || typeof navigator.storage?.getDirectory !== 'function') return false;
  return 'createSyncAccessHandle' in FileSystemFileHandle.prototype;
}

/** Returns whether a new disk can be put in OPFS. Private windows may have the API and reject every call. */
export function isOpfsAvailable(): Promise<boolean> {
  return withTimeout(navigator.storage.getDirectory(), opfsTimeoutMs).then(
    () => true,
    () => false,
  );
}

/**
 * Opens a node's write-ahead log in the origin private file system (OPFS). Works only in a dedicated worker.
 * Throws a `DiskError`: `held` if another worker keeps the files open beyond the timeout, or `lost`,
 * `corrupt` or `io`.
 */
export async function openOpfsDisk(nodeId: string, options: OpenDiskOptions = {}): Promise<OpenedDisk> {
  const handles = await openHandles(nodeId, options).catch((error: unknown) => {
    throw error instanceof DiskError ? error : new DiskError('io', 'the disk could not be opened', error);
  });
  const files: WalFiles = [walFile(handles[0]), walFile(handles[1])];
  const keepAlive = setInterval(lookUpDirectory, keepAliveMs);
  const release = (): void => {
    clearInterval(keepAlive);
    for (const handle of handles) handle.close();
  };
  try {
    const mustExist = options.mustExist ?? false;
    const { wal, areas, created } = openWal(files, { owner: nodeId, mustExist, newSalt });
    const disk = new GroupCommitDisk({
      device: {
        commit: (batches, state, done) => {
          let bytes = 0;
          try {
            bytes = wal.commit(batches, state);
          } catch (error) {
            return done(new DiskError('io', 'the disk failed to write', error), 0);
          }
          done(null, bytes);
        },
        close: (done) => {
          release();
          done();
        },
      },
      areas,
      defer: deferToNextTask,
      defersCommit: true,
    });
    return { disk, kind: 'opfs', created };
  } catch (error) {
    release();
    throw error instanceof DiskError ? error : new DiskError('io', 'the disk could not be read', error);
  }
}

function lookUpDirectory(): void {
  navigator.storage
    .getDirectory()
    .then((storage) => storage.getDirectoryHandle(opfsRootName))
    .catch((cause: unknown) => console.warn('The directory of the disk could not be read:', cause));
}

type Handles = readonly [FileSystemSyncAccessHandle, FileSystemSyncAccessHandle];

async function openHandles(nodeId: string, options: OpenDiskOptions): Promise<Handles> {
  const storage = await retryOnce(() => navigator.storage.getDirectory());
  const root = await storage.getDirectoryHandle(opfsRootName, { create: true });
  const directory = await nullIfNotFound(root.getDirectoryHandle(nodeId, { create: !options.mustExist }));
  if (directory === null) throw new DiskError('lost', `the disk of node ${nodeId} is gone`);
  const first = await openHandle(directory, logFileNames[0], nodeId, options);
  try {
    return [first, await openHandle(directory, logFileNames[1], nodeId, options)];
  } catch (error) {
    first.close();
    throw error;
  }
}

async function openHandle(
  directory: FileSystemDirectoryHandle,
  name: string,
  nodeId: string,
  { mustExist = false, heldTimeoutMs = defaultHeldTimeoutMs }: OpenDiskOptions,
): Promise<FileSystemSyncAccessHandle> {
  const file = await directory.getFileHandle(name, { create: true });
  const deadlineMs = performance.now() + heldTimeoutMs;
  for (;;) {
    try {
      const handle = file.createSyncAccessHandle();
      return await (mustExist ? handle : withTimeout(handle, opfsTimeoutMs));
    } catch (error) {
      if (
        domExceptionName(error) !== 'NoModificationAllowedError' &&
        domExceptionName(error) !== 'InvalidStateError'
      ) {
        throw new DiskError('io', 'the disk could not be opened', error);
      }
      if (performance.now() > deadlineMs) {
        throw new DiskError('held', `the disk of node ${nodeId} is open in another tab`, error);
      }
      await new Promise((resolve) => setTimeout(resolve, heldRetryMs));
    }
  }
}

function walFile(handle: FileSystemSyncAccessHandle): WalFile {
  return {
    size: () => handle.getSize(),
    read: (at, length) => {
      const bytes = new Uint8Array(Math.max(0, Math.min(length, handle.getSize() - at)));
      const count = handle.read(bytes, { at });
      return bytes.subarray(0, count);
    },
    write: (at, bytes) => {
      const count = handle.write(bytes, { at });
      // A full disk writes only some of the bytes and reports no error.
      if (count !== bytes.length)
        throw new DiskError('io', `the disk wrote only ${count} of ${bytes.length} bytes`);
    },
    truncate: (size) => handle.truncate(size),
    flush: () => handle.flush(),
  };
}

function newSalt(): number {
  return crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;
}
