import { PbftInvariantChecker } from '@quorate/checkers/pbft/checker.js';
import { createStore, type Store } from '@quorate/runtime/store';
import { type InFlightMessage, ManualCluster, type MessageFilter } from '@quorate/runtime/testing';
import type { NodeId } from '../../core/index.js';
import type { PbftMessage, PreparedCertificate, Request, SignedViewChange } from '../messages.js';
import { type PbftOptions, parseOptions } from '../options.js';
import { pbftReplica } from '../replica.js';
import type { PbftState } from '../state.js';
import { makeRequest, makeViewChange } from './message-builders.js';

export type InFlightPbftMessage = InFlightMessage<PbftMessage>;
type FlightOfType<Type> = InFlightPbftMessage & { readonly message: { readonly type: Type } };

/**
 * A manually stepped cluster of the PBFT replicas `r0`, `r1` and so on, with `r0` as the first primary. Every
 * step of a correct replica is checked against PBFT's invariants.
 */
export class PbftCluster extends ManualCluster<PbftState, PbftMessage, Store> {
  readonly options: PbftOptions;
  #nextRequest = 1;

  constructor(count = 4, given: Partial<PbftOptions> = {}) {
    const ids = Array.from({ length: count }, (_, i) => `r${i}`);
    const options = parseOptions({ checkpointInterval: 4, window: 8, ...given });
    const checker = new PbftInvariantChecker(ids, options);
    super(pbftReplica, { ids, options, checker, createStore, seedFor: () => 1 });
    this.options = options;
    this.start();
  }

  get replies(): FlightOfType<'reply'>[] {
    return filterByType(this.clientMessages, 'reply');
  }

  /** Returns the undelivered messages of the given type. */
  inFlightOfType<Type extends PbftMessage['type']>(type: Type): FlightOfType<Type>[] {
    return filterByType(this.inFlight, type);
  }

  /** Returns the keys that a replica has written to disk, once per write. */
  written(id: NodeId): string[] {
    return this.node(id).completedOps.flatMap((op) => (op.kind === 'set' ? [op.key] : []));
  }

  /** Returns the time until a timer fires in milliseconds, or 0 if it is not set. */
  timerRemainingMs(id: NodeId, timer: string): number {
    return (this.node(id).timers.get(timer) ?? this.nowMs) - this.nowMs;
  }

  /** Returns the last sequence number that each replica has executed. */
  executed(): number[] {
    return this.ids.map((id) => this.state(id).executed);
  }

  /** Sends a new request from `client` to the given replicas, and returns it. */
  sendRequest(client: NodeId, ...to: readonly NodeId[]): Request {
    const asked = makeRequest(client, this.#nextRequest++);
    this.sendFrom(client, { type: 'request', request: asked }, ...to);
    return asked;
  }

  /** Crashes `r0`, and makes all backups time out on a new request and start a view change. */
  failFirstPrimary(): void {
    const backups = this.ids.slice(1);
    this.crash('r0');
    this.sendRequest('client', ...backups);
    for (const id of backups) this.fire(id, 'view');
  }

  /**
   * Makes `r1` forward a quorum of VIEW-CHANGE messages for view 1 to `r2`, and returns them. The one from
   * `r3` carries the given certificates.
   */
  forwardViewChanges(prepared: readonly PreparedCertificate[]): SignedViewChange[] {
    const viewChanges = [makeViewChange('r0', 1), makeViewChange('r1', 1), makeViewChange('r3', 1, prepared)];
    for (const viewChange of viewChanges) this.sendFrom('r1', { type: 'viewChange', viewChange }, 'r2');
    return viewChanges;
  }

  /**
   * Sends `count` requests to the primary one at a time, delivering the messages that `reaches` allows after
   * each.
   */
  orderRequests(count: number, primary: NodeId, reaches?: MessageFilter<PbftMessage>): void {
    for (let i = 0; i < count; i++) {
      this.sendRequest('client', primary);
      this.settle(reaches);
    }
  }
}

function filterByType<Type extends PbftMessage['type']>(
  flights: readonly InFlightPbftMessage[],
  type: Type,
): FlightOfType<Type>[] {
  return flights.filter((flight): flight is FlightOfType<Type> => flight.message.type === type);
}
