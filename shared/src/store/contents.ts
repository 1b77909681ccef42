import { equalBytes, type Index, type NodeId } from '../core/index.js';
import { encodeCanonical } from '../wire/index.js';
import {
  type Command,
  CommandError,
  type CommandResult,
  encodeCommandRejection,
  encodeResult,
  isReadCommand,
  isValidStorePath,
  type Json,
  type ReadCommand,
  sequentialPathDigits,
} from './command.js';
import { checkWritePermission } from './reserved-paths.js';
import { type CommandOrigin, createWatchKey, SessionResources } from './session-resources.js';
import { createFailedCommandResult, getPathPrefix, KeyValueTree } from './tree.js';

type Change = Exclude<Command, ReadCommand | { op: 'watch' }>;
type Of<Op extends Command['op']> = Extract<Command, { op: Op }>;

/**
 * The data that commands read and change: the key-value tree, and the sessions' watches and ephemeral
 * entries.
 */
export class StoreContents {
  readonly tree: KeyValueTree;
  readonly resources: SessionResources;
  /** The client whose command has just been refused because of a quota. It is not part of the replicated state. */
  clientOverQuota: NodeId | null = null;

  constructor(tree = new KeyValueTree(), resources = new SessionResources()) {
    this.tree = tree;
    this.resources = resources;
  }

  /**
   * Executes a command and returns its encoded result. Throws a `CommandError` if the command is invalid or
   * not permitted.
   */
  execute(command: Command, origin: CommandOrigin): Uint8Array {
    if (isReadCommand(command)) return this.read(command);
    if (command.op === 'watch') return this.watch(command, origin);
    return encodeResult(this.write(command, origin));
  }

  /** Executes a change and returns its result. Throws a `CommandError` if it is not permitted. */
  write(command: Change, origin: CommandOrigin): CommandResult {
    const refused = checkWritePermission(command, origin.client);
    if (refused !== null) throw new CommandError(refused);
    const result = this.change(command, origin);
    if (!result.ok && result.reason === 'quota-exceeded') this.clientOverQuota = origin.client;
    return result;
  }

  /** Executes a read-only command and returns its encoded result. */
  read(command: ReadCommand): Uint8Array {
    const { op, path } = command;
    if (op === 'get') return encodeResult({ ok: true, op, path, ...this.lookUp(path) });
    const { after } = command;
    if (after !== undefined && !after.startsWith(path === '/' ? path : `${path}/`))
      return encodeCommandRejection(`after is a path below ${path}`);
    return encodeResult({ ok: true, op, path, ...this.tree.list(path, after) });
  }

  /** Removes an ended session's watches and deletes its ephemeral entries. */
  release(session: number, index: Index): void {
    for (const path of this.resources.release(session))
      this.changeAndNotify(path, index, () => this.tree.delete(path));
  }

  private lookUp(path: string): Omit<Extract<CommandResult, { op: 'get' }>, 'ok' | 'op' | 'path'> {
    const { value, version, owner: session } = this.tree.get(path);
    if (session === undefined) return { value, version };
    return { value, version, owner: { session, ...this.resources.owner(session) } };
  }

  private watch({ op, path, of, sessionMs }: Of<'watch'>, origin: CommandOrigin): Uint8Array {
    if (!this.resources.watch(createWatchKey(of, path), origin, sessionMs)) {
      this.clientOverQuota = origin.client;
      return encodeCommandRejection('this client has too many watches: wait until some of them have fired');
    }
    const { index } = origin;
    if (of === 'children') return encodeResult({ ok: true, op, of, path, ...this.tree.list(path), index });
    const { value, version } = this.tree.get(path);
    return encodeResult({ ok: true, op, of, path, value, version, index });
  }

  private change(command: Change, origin: CommandOrigin): CommandResult {
    const { op, path } = command;
    if (op === 'create') return this.create(command, origin);
    const { index } = origin;
    const current = this.tree.get(path);
    if (op !== 'cas' && command.ifVersion !== undefined && command.ifVersion !== current.version) {
      return createFailedCommandResult(op, path, 'version-mismatch', current);
    }
    if (op === 'delete') return { ok: true, op, path, existed: this.delete(path, index), index };
    if (op === 'cas' && !areEqual(current.value, command.from))
      return createFailedCommandResult(op, path, 'value-mismatch', current);
    const value = op === 'put' ? command.value : command.to;
    const version = this.changeAndNotify(path, index, () => this.tree.put(path, value, origin.client));
    return typeof version === 'string'
      ? createFailedCommandResult(op, path, version, current)
      : { ok: true, op, path, version, index };
  }

  private create(command: Of<'create'>, origin: CommandOrigin): CommandResult {
    const { op, value, sequential = false, ephemeral = false, sessionMs } = command;
    const { index, session } = origin;
    const path = sequential ? sequentialPath(command.path, index) : command.path;
    const current = this.tree.get(path);
    if (current.version > 0) return createFailedCommandResult(op, path, 'exists', current);
    if (ephemeral && !this.resources.addEphemeral(path, origin, sessionMs))
      return createFailedCommandResult(op, path, 'quota-exceeded', current);
    const owner = ephemeral ? session : undefined;
    const version = this.changeAndNotify(path, index, () => this.tree.put(path, value, origin.client, owner));
    if (typeof version === 'number') return { ok: true, op, path, version, index };
    this.resources.removeEphemeral(path, session);
    return createFailedCommandResult(op, path, version, current);
  }

  private delete(path: string, index: Index): boolean {
    const { owner } = this.tree.get(path);
    if (owner !== undefined) this.resources.removeEphemeral(path, owner);
    return this.changeAndNotify(path, index, () => this.tree.delete(path));
  }

  /**
   * Makes a change at `path` and fires the affected watches: those on the path's value, and those on the
   * children of each ancestor that gained or lost a child.
   */
  private changeAndNotify<Changed>(path: string, index: Index, change: () => Changed): Changed {
    const { tree, resources } = this;
    if (!resources.hasWatches) return change();
    const [entry, depth] = [tree.get(path), tree.depth(path)];
    const changed = change();
    if (tree.get(path) !== entry) resources.fire(createWatchKey('value', path), index);
    const depthNow = tree.depth(path);
    for (let at = Math.min(depth, depthNow); at < Math.max(depth, depthNow); at += 1)
      resources.fire(createWatchKey('children', getPathPrefix(path, at)), index);
    return changed;
  }
}

/**
 * Appends the entry's log index to the path. The index keeps increasing even after all siblings are deleted,
 * so it can serve as a fencing token.
 */
function sequentialPath(path: string, index: Index): string {
  const numbered = path + `${index}`.padStart(sequentialPathDigits, '0');
  if (!isValidStorePath(numbered)) throw new CommandError('path is too long for a number at its end');
  return numbered;
}

/** Compares JSON values by content, ignoring key order. */
function areEqual(a: Json, b: Json): boolean {
  return equalBytes(encodeCanonical(a), encodeCanonical(b));
}
