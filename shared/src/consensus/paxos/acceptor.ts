import { admitJump, type NodeId, note } from '../../core/index.js';
import { ownerOf } from '../log/index.js';
import type { Accept, Prepare } from './messages.js';
import { type Step, send, write } from './step.js';
import { valueTold } from './value.js';

export const acceptorKey = 'acceptor';

/** Phase 1b: a promise to accept nothing below this ballot, with the highest that was accepted. */
export function onPrepare(step: Step, from: NodeId, { ballot }: Prepare): void {
  const { acceptor } = step.state;
  if (!isForMe(step, from, ballot)) return;
  if (ballot < acceptor.promised) return refuse(step, from, ballot);
  // The same promise is given again where it was lost; the disk has it already.
  if (ballot > acceptor.promised) {
    acceptor.promised = ballot;
    remember(step);
    note(step, 'promised', { to: from, ballot });
  }
  send(step, from, { type: 'promise', ballot, accepted: acceptor.accepted }, step.state.acceptorWrite);
}

/** Phase 2b: accepts, unless it has promised a higher ballot, and tells every learner. */
export function onAccept(step: Step, from: NodeId, { ballot, value }: Accept): void {
  const { acceptor, self, peers } = step.state;
  if (!isForMe(step, from, ballot)) return;
  if (ballot < acceptor.promised) return refuse(step, from, ballot);
  if (acceptor.accepted?.ballot === ballot) return tellAccepted(step, from);
  acceptor.promised = ballot;
  acceptor.accepted = { ballot, value };
  remember(step);
  note(step, 'accepted', { ballot, ...valueTold(value) });
  for (const learner of [self, ...peers]) tellAccepted(step, learner);
}

/** The highest proposal that it has accepted, if any. */
export function tellAccepted(step: Step, to: NodeId): void {
  const { acceptor, acceptorWrite } = step.state;
  if (acceptor.accepted !== null) send(step, to, { type: 'accepted', ...acceptor.accepted }, acceptorWrite);
}

/** Whether this node accepts at all, and the ballot is its sender's and no lie that would leave no number above it. */
function isForMe({ state }: Step, from: NodeId, ballot: number): boolean {
  const { self, acceptors, acceptor, voters } = state;
  return (
    acceptors.includes(self) &&
    ownerOf(ballot, voters) === from &&
    admitJump(state, ballot, acceptor.promised)
  );
}

/** A refusal binds nobody, and so waits for no write. */
function refuse(step: Step, to: NodeId, ballot: number): void {
  const { promised } = step.state.acceptor;
  note(step, 'ballot-refused', { to, ballot, promised });
  send(step, to, { type: 'refused', ballot, promised });
}

function remember(step: Step): void {
  const { promised, accepted } = step.state.acceptor;
  step.state.acceptorWrite = write(step, acceptorKey, { promised, accepted });
}
