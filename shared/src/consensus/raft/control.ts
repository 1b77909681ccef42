import { clientInstance, type NodeId } from '../../core/index.js';
import { type ConfigurationId, type ControlRequest, isNewerConfiguration, maxHops } from '../client/index.js';
import { isVoter } from './configuration.js';
import { latestConfiguration, serversOf } from './configuration-history.js';
import { onReconfigure } from './membership.js';
import { respondToControl } from './requests.js';
import type { LeaderRole, RaftState } from './state.js';
import { type Step, send } from './step.js';
import { onTransferLeadership } from './transfer.js';

/** Handles an administrator's request on the leader, or forwards it to the leader from another server. */
export function onControlRequest(step: Step, message: ControlRequest): void {
  const { role } = step.state;
  const { client, hops, request, configuration } = message;
  sendClusterServers(step, client, configuration);
  if (role.name === 'leader') return onControl(step, role, message);
  const leader = forwardingTarget(step.state, hops);
  if (leader === null) return respondToControl(step, [{ client, request }], 'retry');
  send(step, leader, { ...message, hops: hops + 1 });
}

/**
 * Returns the leader to forward a request to, or null if the client must retry by itself. Only voters
 * forward, because the leader accepts forwarded requests only from voters.
 */
export function forwardingTarget({ configuration, self, leader }: RaftState, hops: number): NodeId | null {
  return hops < maxHops && isVoter(configuration, self) ? leader : null;
}

function onControl(step: Step, leader: LeaderRole, message: ControlRequest): void {
  const { client, request, action, configuration } = message;
  const requester = { client, request };
  switch (action.kind) {
    case 'reconfigure':
      return onReconfigure(step, leader, requester, action.voters, configuration);
    case 'transferLeadership':
      return onTransferLeadership(step, leader, requester, action.to);
  }
}

/**
 * Sends the current servers to a client whose configuration is out of date, so that it knows whose responses
 * to accept (dissertation 6.1).
 */
export function sendClusterServers(step: Step, client: NodeId, known: ConfigurationId): void {
  const { state } = step;
  if (!isNewerConfiguration(latestConfiguration(state), known)) return;
  const message = { type: 'clusterServers', ...serversOf(state) } as const;
  step.effects.push({ type: 'send', to: client, instance: clientInstance, message });
}
