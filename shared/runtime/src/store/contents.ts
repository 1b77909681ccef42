import {
  type Command,
  CommandError,
  type CommandResult,
  encodeCommandRejection,
  encodeResult,
  isReadCommand,
  type Json,
  type ReadCommand,
} from '@quorate/protocols/commands';
import { equalBytes, type Index, type NodeId } from '@quorate/protocols/core';
import { encodeCanonical } from '@quorate/protocols/encoding';
import { checkWritePermission } from './reserved-paths.js';
import { KeyValueTree } from './tree.js';

/** The client and log index of the command being executed. */
export type CommandOrigin = { readonly client: NodeId; readonly index: Index };

type Change = Exclude<Command, ReadCommand>;

/** Executes commands on the key-value tree. */
export class StoreContents {
  readonly tree: KeyValueTree;
  /** The client whose command has just been refused because of a quota. It is not part of the replicated state. */
  clientOverQuota: NodeId | null = null;

  constructor(tree = new KeyValueTree()) {
    this.tree = tree;
  }

  /**
   * Executes a command and returns its encoded result. Throws a `CommandError` if the command is invalid or
   * not permitted.
   */
  execute(command: Command, origin: CommandOrigin): Uint8Array {
    if (isReadCommand(command)) return this.read(command);
    return encodeResult(this.write(command, origin));
  }

  /** Executes a change and returns its result. Throws a `CommandError` if it is not permitted. */
  write(command: Change, origin: CommandOrigin): CommandResult {
    const refused = checkWritePermission(command.path, origin.client);
    if (refused !== null) throw new CommandError(refused);
    const result = this.change(command, origin);
    if (!result.ok && result.reason === 'quota-exceeded') this.clientOverQuota = origin.client;
    return result;
  }

  /** Executes a read-only command and returns its encoded result. */
  read(command: ReadCommand): Uint8Array {
    const { op, path } = command;
    if (op === 'get') {
      const { value, version } = this.tree.get(path);
      return encodeResult({ ok: true, op, path, value, version });
    }
    const { after } = command;
    if (after !== undefined && !after.startsWith(path === '/' ? path : `${path}/`))
      return encodeCommandRejection(`after is a path below ${path}`);
    return encodeResult({ ok: true, op, path, ...this.tree.list(path, after) });
  }

  private change(command: Change, origin: CommandOrigin): CommandResult {
    const { op, path } = command;
    const { index } = origin;
    const current = this.tree.get(path);
    const fail = (reason: Extract<CommandResult, { ok: false }>['reason']): CommandResult => ({
      ok: false,
      op,
      path,
      reason,
      value: current.value,
      version: current.version,
    });
    if (op !== 'cas' && command.ifVersion !== undefined && command.ifVersion !== current.version)
      return fail('version-mismatch');
    if (op === 'delete') return { ok: true, op, path, existed: this.tree.delete(path), index };
    if (op === 'cas' && !areEqual(current.value, command.from)) return fail('value-mismatch');
    const value = op === 'put' ? command.value : command.to;
    const version = this.tree.put(path, value, origin.client);
    return typeof version === 'string' ? fail(version) : { ok: true, op, path, version, index };
  }
}

/** Compares JSON values by content, ignoring key order. */
function areEqual(a: Json, b: Json): boolean {
  return equalBytes(encodeCanonical(a), encodeCanonical(b));
}
