import type { ManualChoice } from '@quorate/runtime/faults';
import { type Counterexamples, reboot } from './counterexample.js';
import type { ScriptedRun } from './scripted-run.js';

const all = ['S1', 'S2', 'S3', 'S4'];
const withoutS3 = ['S1', 'S2', 'S4'];

/** Delivers the replicas' first status messages before the request, or each would cause a second PRE-PREPARE. */
async function submitPizza(run: ScriptedRun, client: string): Promise<void> {
  await run.exchange(all);
  await run.submit(client, 'pizza');
}

/** Lets a replica send only what the script chooses, as **Choose my messages** does. */
function holdMessages(run: ScriptedRun, name: string): Promise<void> {
  return run.play(name, { slot: null, choices: [], holdsAll: true });
}

/** Sends each recipient its value in these phases, for the first sequence number of a view. */
async function lie(
  run: ScriptedRun,
  name: string,
  view: number,
  phases: readonly ('PrePrepare' | 'NewView' | 'Commit')[],
  values: { readonly [recipient: string]: 'pizza' | 'tea' },
): Promise<void> {
  const choices = phases.flatMap((phase) =>
    Object.entries(values).map(
      ([to, value]): ManualChoice => ({ phase, to: run.getId(to), request: value === 'pizza' ? 0 : 1 }),
    ),
  );
  const digests = [findDigest(run, 'pizza'), findDigest(run, 'tea')] as const;
  await run.play(name, { slot: { epoch: view, sequence: 1, digests }, choices, holdsAll: true });
}

function findDigest({ cluster }: ScriptedRun, value: string): string {
  const note = cluster
    .trace()
    .findLast(
      (event) => event.type === 'note' && event.code === 'request-known' && event.data['value'] === value,
    );
  if (note?.type !== 'note') throw new Error(`The Byzantine replica has not received ${value}.`);
  return String(note.data['digest']);
}

/** Submits tea, which the primary S1 never receives, until these backups ask for a new view. */
async function changeView(run: ScriptedRun, client: string, backups: readonly string[]): Promise<void> {
  await run.submit(client, 'tea');
  await run.fire(client, 'multicast', 'client');
  await run.exchange(backups);
  for (const name of backups) await run.fire(name, 'view');
}

export const pbftCounterexamples = {
  quorum: {
    nodes: 'nodes: 4',
    change: 'quorum: 2',
    steps: [
      async (run) => {
        await holdMessages(run, 'S1');
        await submitPizza(run, 'S2');
        await run.submit('S3', 'tea');
        await run.exchange(all);
      },
      async (run) => {
        await lie(run, 'S1', 0, ['PrePrepare', 'Commit'], { S2: 'pizza', S3: 'tea' });
        await run.exchange(all);
      },
    ],
  },
  'commit-phase': {
    nodes: 'nodes: 4',
    steps: [
      async (run) => {
        await submitPizza(run, 'S1');
        await run.exchange(['S1', 'S3', 'S4'], ({ kind, to }) => kind === 'Prepare' && to !== 'S3' && 'lose');
      },
      async (run) => {
        await changeView(run, 'S2', ['S2', 'S4']);
        await run.exchange(withoutS3);
      },
    ],
  },
  'check-new-view': {
    nodes: 'nodes: 4',
    steps: [
      async (run) => {
        await holdMessages(run, 'S2');
        await submitPizza(run, 'S1');
        await run.exchange(all, ({ kind, to }) => kind.startsWith('Commit') && to !== 'S1' && 'lose');
      },
      async (run) => {
        await changeView(run, 'S3', ['S2', 'S3', 'S4']);
        await run.exchange(['S2', 'S3', 'S4']);
      },
      async (run) => {
        await lie(run, 'S2', 1, ['NewView', 'Commit'], { S3: 'tea', S4: 'tea' });
        await run.exchange(['S2', 'S3', 'S4']);
      },
    ],
  },
  'empty-disk': {
    nodes: 'nodes: 4',
    change: '',
    steps: [
      async (run) => {
        await submitPizza(run, 'S3');
        await run.exchange(['S1', 'S2', 'S3']);
      },
      async (run, isChanged) => {
        await reboot(run, 'S1', isChanged);
        await reboot(run, 'S2', isChanged);
      },
      async (run) => {
        await run.submit('S4', 'tea');
        await run.exchange(withoutS3);
      },
    ],
  },
} satisfies Counterexamples;
