import type { ComponentChildren } from 'preact';
import { getNameInitial } from '../../../ui/initial.js';
import './participants.css';

type Props = {
  readonly name: string;
  readonly isVoter: boolean;
  readonly isOffline?: boolean;
  /** The caption below the name. */
  readonly children: ComponentChildren;
};

/** A node before a run starts: a disc with its initial, which is filled for a voter, and its name. */
export function NodeTile({ name, isVoter, isOffline = false, children }: Props) {
  return (
    <span class={`node-tile ${isVoter ? 'is-voter' : ''} ${isOffline ? 'is-offline' : ''}`}>
      <span class="avatar" aria-hidden="true">
        {getNameInitial(name)}
      </span>
      <strong>{name}</strong> <small>{children}</small>
    </span>
  );
}
