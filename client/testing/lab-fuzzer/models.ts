import { assert } from '@quorate/protocols/core';
import type { Round } from '../../src/activities/lab/lab.js';
import type { RoundModel, RoundModels } from './round-model.js';
import { agreeWithPaxos } from './rounds/agree-with-paxos.js';
import { breakPbft } from './rounds/break-pbft.js';
import { crashRaft, figure8 } from './rounds/crash-raft.js';
import { getTheMessageThrough } from './rounds/get-the-message-through.js';
import { recoverZab } from './rounds/recover-zab.js';

const models: RoundModels = {
  ...breakPbft,
  ...crashRaft,
  ...figure8,
  ...getTheMessageThrough,
  ...agreeWithPaxos,
  ...recoverZab,
};

/** Returns a round's model. Throws unless it covers every verdict, remark and goal with a condition. */
export function getModel(round: Round): RoundModel {
  const { title, remarks } = round.text();
  const model = models[title];
  assert(model !== undefined, `the round "${title}" needs a model in client/testing/lab-fuzzer/rounds`);
  const goals = Object.entries(round.goals).flatMap(([name, goal]) =>
    goal.check && !goal.byHand ? name : [],
  );
  const missing = [
    ...Object.keys(round.verdicts).filter((name) => !model.verdicts[name]),
    ...Object.keys(remarks).filter((name) => !model.remarks?.[name]),
    ...goals.filter((name) => !model.goals?.[name]),
  ];
  assert(missing.length === 0, `the model of "${title}" lacks ${missing.join(', ')}`);
  return model;
}
