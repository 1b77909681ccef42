import { useCluster, useRoster } from '../../stores/index.js';
import { playgroundSetupText } from './text.js';
import '../../ui/styles/select.css';
import './playground.css';

/** A dropdown for choosing the node through which the user submits, broadcasts or proposes. */
export function OwnNodeSelect() {
  const setOwnNode = useCluster().control?.setOwnNode ?? null;
  const roster = useRoster();
  const text = playgroundSetupText.value;
  if (setOwnNode === null) return null;
  return (
    <label class="own-node-select" title={text.ownNodeTitle}>
      {text.ownNode}
      <select
        class="button dropdown"
        value={roster.self?.id}
        onChange={({ currentTarget }) => setOwnNode(currentTarget.value)}
      >
        {roster.tabs.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
}
