import { defineText } from '../ui/text/language.js';

export const unitsText = defineText('units', {
  introduction: { title: 'Introduction', summary: 'Why copies of data need a protocol.' },
  broadcast: { title: 'Broadcast', summary: 'The sender crashes halfway. Who gets the message?' },
  raft: { title: 'Raft', summary: 'Elections, partitions, and logs that disagree.' },
  paxos: { title: 'Paxos', summary: 'One value, chosen once among competing proposals.' },
  multiPaxos: { title: 'Multi-Paxos', summary: 'A stable leader, leases, and a clock that drifts.' },
  zab: { title: 'ZAB', summary: 'How ZooKeeper recovers and keeps order.' },
  pbft: { title: 'PBFT', summary: 'Byzantine nodes, and why it takes 3f + 1.' },
});
