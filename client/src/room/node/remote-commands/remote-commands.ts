import { clipText, evictOldest, type NodeId, type QuotaOverrun } from '@quorate/protocols/core';
import type { Submission } from '@quorate/protocols/custom';
import { QuorateError, stepErrorMessages, toResultBytesOrError } from '../../../api/error.js';
import type { CodeOffer } from '../../../api/types.js';
import type { SendOutcome } from '../../../net/index.js';
import type { RequestOutcome } from '../../../node/index.js';
import { maxTabs } from '../../members/index.js';
import {
  type ChangeOptions,
  checkByzantinePermission,
  checkControlPermission,
  checkCrashOrRestartPermission,
  checkDocumentChangePermission,
  checkLessonRules,
  createPermissionDeniedError,
  createSecretRunError,
  type DocumentChange,
  type DoneCallback,
  findSpare,
  getRoomRole,
  isActivityChange,
  isControl,
  isRunSecret,
  listSigners,
  type PollAnswer,
} from '../../state/index.js';
import {
  type ByzantineCommand,
  type ControlMessage,
  canUseTunnel,
  isByzantineCommand,
  type NodeAction,
  type RemoteCommand,
  type RoomLinks,
  type SpareCommand,
} from '../../transport/index.js';
import type { DataPlane } from '../data-plane/data-plane.js';
import { PendingCommands, type SenderDependencies } from './pending-commands.js';

/** Maximum number of commands in progress per sending tab. */
const maxInProgress = 64;
/**
 * The interval, in real ms, for resending a reply that could not be sent because the link's send queue was
 * full.
 */
const replyRetryMs = 250;

/** The remote command with which a student can do each of a lesson's tasks. */
const taskCommands = { closeTab: 'crash', reopenTab: 'restart', becomeByzantine: null } as const;

type Dependencies = SenderDependencies & { readonly links: RoomLinks; readonly dataPlane: DataPlane };

type Handler<Command> = (from: NodeId, command: Command, done: DoneCallback) => void;
type Received = Extract<ControlMessage, { type: 'command' | 'commandReply' | 'commandExpired' }>;

const createLoadingError = (): QuorateError => new QuorateError('busy', 'This tab is still loading.');
const refuseWhileLoading: Handler<unknown> = (_from, _command, done) => done(createLoadingError());

/**
 * Sends remote commands to other tabs and executes theirs. The link authenticates the sender. Permissions are
 * checked before a command is sent, and again by the tab that executes it.
 */
export class RemoteCommands {
  // Components that are created or downloaded later replace these five functions.
  executeByzantine: Handler<ByzantineCommand> = refuseWhileLoading;
  executeAnswer: Handler<PollAnswer> = refuseWhileLoading;
  executeSpareCommand: Handler<SpareCommand> = refuseWhileLoading;
  recordOverrun = (_reporter: NodeId, _overrun: QuotaOverrun): void => undefined;
  checkClaim = ({ kind }: DocumentChange, _by: NodeId): QuorateError | null =>
    kind === 'claimSeat' || kind === 'answerClaim' ? createLoadingError() : null;
  readonly pending: PendingCommands;
  readonly #context: Dependencies;
  /** The sender of each command that is in progress. */
  readonly #inProgress: NodeId[] = [];
  readonly #offers = new Map<NodeId, CodeOffer>();

  constructor(context: Dependencies) {
    this.#context = context;
    this.pending = new PendingCommands(context);
  }

  /**
   * Changes the room document. The host and co-hosts sign it themselves; other permitted tabs ask one of them
   * to. A group's members sign the changes to its activity.
   */
  change(change: DocumentChange, done: DoneCallback, options?: ChangeOptions): void {
    const { self, document, reachability, dataPlane } = this.#context;
    const { version } = document;
    const refusal = checkDocumentChangePermission(version, self, change);
    if (refusal !== null || version === null) return done(createPermissionDeniedError(refusal ?? 'not-host'));
    if (dataPlane.nodeHandle === null)
      return done(new QuorateError('watching', 'This page is only an observer.'));
    const obstacle = this.checkClaim(change, self);
    if (obstacle !== null) return done(obstacle);
    const isOfGroup = document.group !== null && isActivityChange(change);
    if (isOfGroup && !this.#context.quotas.admit('groupChanges', self)) return done(createQuotaError());
    if (isOfGroup || getRoomRole(version, self) !== 'student')
      return document.change(change, self, done, options);
    const signer = reachability.findActingTab(listSigners(version));
    if (signer === undefined)
      return done(
        new QuorateError('unreachable', 'Neither the host nor a co-host is present to sign this change.'),
      );
    const seen = isControl(change) && { precondition: document.getPrecondition(change) };
    this.send(signer, { type: 'change', change, ...seen }, (error) => {
      // The new version arrived before the reply and may still be being verified.
      if (error === null) document.whenSettled(() => done(null));
      else done(error);
    });
  }

  /** Performs an action on a node, either this tab's or another's, if this tab is permitted to. */
  sendToNode(node: NodeId, action: NodeAction, done: DoneCallback): void {
    const { self, roster } = this.#context;
    const refusal = this.#refusal(self, node, action);
    if (refusal !== null) return done(refusal);
    if (roster.get(node) === undefined)
      return done(new QuorateError('unknown-node', `There is no tab ${node} in this room.`));
    this.send(node, { type: 'node', action }, done);
  }

  /** Has a command executed by this tab or by another that is present. */
  send(to: NodeId, command: RemoteCommand, done: DoneCallback): void {
    const { self, links, reachability } = this.#context;
    if (to === self) return this.#execute(self, command, done);
    if (!reachability.isPresent(to)) return done(createAbsentError(to));
    links.withLink(to, (answered) => this.pending.send(to, command, answered), done, canUseTunnel(command));
  }

  /** The latest program that each student's tab has submitted to this tab. Kept in memory only. */
  get offers(): readonly CodeOffer[] {
    return [...this.#offers.values()].filter(({ node }) => !this.#context.document.isRemoved(node));
  }

  /** Submits a student's program to the host. */
  offer(submission: Submission, done: DoneCallback): void {
    const { document, reachability } = this.#context;
    const host = document.version?.document.host;
    if (host !== undefined && reachability.isPresent(host))
      this.send(host, { type: 'offer', submission }, done);
    else done(new QuorateError('unreachable', 'The host is not connected.'));
  }

  #receiveOffer(node: NodeId, submission: Submission, done: DoneCallback): void {
    const { self, document, roster, changed } = this.#context;
    if (
      getRoomRole(document.version, self) !== 'host' ||
      roster.get(node)?.ticket.watch !== false ||
      findSpare(document.version?.document, node)
    )
      return done(new QuorateError('not-allowed', 'Only participants can offer code, and only to the host.'));
    this.#offers.set(node, { ...submission, node });
    evictOldest(this.#offers, maxTabs);
    changed.emit();
    done(null);
  }

  /** Handles a command from a linked tab, or its reply to one of this tab's commands. */
  receive(from: NodeId, message: Received): void {
    if (message.type !== 'command') return this.pending.receive(from, message);
    const { tunnels, scheduler, quotas, controlPlane } = this.#context;
    if (message.deadline !== undefined && controlPlane.clocks.isExpired(message.deadline))
      return void tunnels.send(from, { type: 'commandExpired', id: message.id, nowMs: scheduler.now() });
    const reply = (error: QuorateError | null): SendOutcome =>
      tunnels.send(from, {
        type: 'commandReply',
        id: message.id,
        error: error === null ? null : { code: error.code, message: clipText(error.message, 512) },
      });
    if (!quotas.admit(message.command.type === 'change' ? 'roomChanges' : 'commands', from))
      return void reply(createQuotaError());
    if (this.#inProgress.filter((sender) => sender === from).length >= maxInProgress)
      return void reply(new QuorateError('busy', 'This tab has too many commands in progress. Try again.'));
    this.#inProgress.push(from);
    // Some commands have no timeout at their sender, so the reply is retried until the link accepts it or goes down.
    const onExecuted: DoneCallback = (error) => {
      if (reply(error) === 'overflow') scheduler.after(replyRetryMs, () => onExecuted(error));
      else this.#inProgress.splice(this.#inProgress.indexOf(from), 1);
    };
    // The version that grants the permission or starts the run may have just arrived and still be being
    // verified.
    this.#context.document.whenSettled(() => this.#execute(from, message.command, onExecuted));
  }

  #execute(from: NodeId, command: RemoteCommand, done: DoneCallback): void {
    const { self, document } = this.#context;
    const obstacle = command.type === 'change' ? this.checkClaim(command.change, from) : null;
    if (obstacle !== null) return done(obstacle);
    if (command.type === 'change')
      return document.change(command.change, from, done, { precondition: command.precondition });
    if (command.type === 'answer') return this.executeAnswer(from, command.answer, done);
    if (command.type === 'offer') return this.#receiveOffer(from, command.submission, done);
    if (command.type === 'overrun') {
      this.recordOverrun(from, command.overrun);
      return done(null);
    }
    if (command.type !== 'node') return this.executeSpareCommand(from, command, done);
    const { action } = command;
    const refusal = this.#refusal(from, self, action);
    if (refusal !== null) done(refusal);
    else this.#applyToNode(from, action, done);
  }

  #refusal(by: NodeId, target: NodeId, action: NodeAction): QuorateError | null {
    const { document } = this.#context;
    const { version, group } = document;
    // Any server may register its own collusion. `ByzantineController` checks the sender against the run.
    if (isByzantineCommand(action) && action.kind === 'collude') return null;
    // A group's document gives no authority over a visitor's node, and its runs may name the nodes of other groups.
    if (group !== null && by !== target && document.groupOf(target) !== group.key.number)
      return new QuorateError('not-host', 'That node is not in this group.');
    // Only the host and co-hosts may submit commands as another node or make it Byzantine.
    const code =
      isByzantineCommand(action) || isStoreCommand(action)
        ? checkByzantinePermission(version, by, target)
        : typeof action === 'string'
          ? checkCrashOrRestartPermission(version, by, target)
          : checkControlPermission(version, by);
    if (code === null)
      return checkLessonRules(version, by, target, (task) => action === taskCommands[task.action]);
    const what = describeAction(action);
    const message =
      code === 'poll-open'
        ? 'A poll is in progress. Wait until its outcome is revealed.'
        : by === target
          ? `The host does not allow students to ${what} their own node.`
          : `Only the host and co-hosts can ${what} another tab's node.`;
    return new QuorateError(code, message);
  }

  #applyToNode(by: NodeId, action: NodeAction, done: DoneCallback): void {
    const { document, links, dataPlane } = this.#context;
    const { nodeHandle } = dataPlane;
    if (nodeHandle === null)
      return done(new QuorateError('watching', 'This page is only an observer and has no node.'));
    if (isByzantineCommand(action)) return this.executeByzantine(by, action, done);
    if (typeof action === 'object' && action.kind === 'control') {
      links.ensureServerLinks();
      const { run: runId, action: request } = action;
      const answered = (answer: RequestOutcome): void => {
        const result = toResultBytesOrError(answer);
        done(result instanceof QuorateError ? result : null);
      };
      return 'operation' in request
        ? nodeHandle.request(runId, request.kind, request.operation, answered)
        : nodeHandle.control(runId, request, answered);
    }
    if (typeof action === 'object' && action.kind === 'sync') return nodeHandle.sync(() => done(null));
    // The result of a step shows which messages and timers are pending at this node.
    if (typeof action === 'object' && isRunSecret(document.ownRun)) return done(createSecretRunError());
    if (typeof action === 'object')
      return nodeHandle.step(document.ownRun?.id ?? '', action, (code) =>
        done(code === null ? null : new QuorateError(code, stepErrorMessages[code])),
      );
    if (action === 'restartWithEmptyDisk') return dataPlane.restartWithEmptyDisk(done);
    if (action === 'crash') dataPlane.crashNode(by);
    else dataPlane.restartNode();
    done(null);
  }
}

export function createAbsentError(node: NodeId): QuorateError {
  return new QuorateError('unreachable', `${node} is not present. If its tab is closed, open it again.`);
}

function createQuotaError(): QuorateError {
  return new QuorateError('busy', 'This tab has exceeded its quota of commands. Try again in a few seconds.');
}

function isStoreCommand(action: NodeAction): boolean {
  return typeof action === 'object' && action.kind === 'control' && 'operation' in action.action;
}

/** Returns the verb phrase that describes an action in a permission error. */
function describeAction(action: NodeAction): string {
  if (typeof action === 'string') return action === 'crash' ? action : 'restart';
  if (isByzantineCommand(action)) return action.kind === 'reveal' ? 'reveal' : 'set Byzantine behaviour on';
  return action.kind === 'control' ? 'send requests through' : 'step';
}
