import * as v from 'valibot';
import { canControl, isRunActive } from '../../../cluster/cluster.js';
import type { Feature } from '../../feature.js';
import { useCluster } from '../../stores/index.js';
import { raftExtensionsText } from '../../text.js';
import { chooseRaftExtensions, getChosenOptions, getLobbyProtocol } from '../run-choices.js';
import './raft-extensions.css';

const ExtendedRaftSchema = v.object({ preVote: v.literal(true), checkQuorum: v.literal(true) });

/** Lets the host turn on PreVote and CheckQuorum for the next Raft run, and explains them while they are on. */
export const raftExtensions: Feature = {
  slots: {
    startOptions: (stores) =>
      getLobbyProtocol(stores) === 'raft' && canControl(stores.cluster) && <ExtensionsSwitch />,
  },
};

/** The switch for the next run. During a run, it is disabled and shows that run's setting. */
function ExtensionsSwitch() {
  const cluster = useCluster();
  const text = raftExtensionsText.value;
  const isRunning = isRunActive(cluster);
  const isOn = v.is(ExtendedRaftSchema, isRunning ? cluster.status.value.options : getChosenOptions('raft'));
  return (
    <div class="raft-extensions">
      <label>
        <input
          type="checkbox"
          checked={isOn}
          disabled={isRunning}
          onChange={() => chooseRaftExtensions(!isOn)}
        />
        {text.label}
      </label>
      {isOn && <p class="hint">{text.explanation}</p>}
    </div>
  );
}
