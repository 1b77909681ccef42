import { useEffect, useState } from 'preact/hooks';
import type { NodeProtocol, Stop } from '../../be-node/index.js';
import { language, runStrings } from '../../strings/index.js';
import { protocolName } from '../parts/protocol-names.js';
import { Tabs } from '../parts/Tabs.js';
import { LanguageAndTheme } from '../parts/TopBar.js';
import { Run } from './Run.js';

/** The protocol and seed of a quiz, with the answers given so far. */
export type NodeRun = {
  readonly protocol: NodeProtocol;
  readonly seed: number;
  readonly given: readonly Stop['answer'][];
};

/** Supplies the quiz page with its initial state and with the steps of each quiz. */
export type NodeRuns = {
  readonly first: NodeRun;
  play(run: NodeRun): Promise<readonly Stop[]>;
  /** Stores the quiz state in the page's URL. */
  showAddress(run: NodeRun): void;
};

const protocols: readonly NodeProtocol[] = ['raft', 'paxos'];

/** The quiz page, on which the learner responds to protocol messages in a node's place. */
export function BeNode({ first, play, showAddress }: NodeRuns) {
  const text = runStrings.value.beNode;
  const [run, setRun] = useState(first);
  const [trouble, setTrouble] = useState<string | null>(null);
  const { protocol, seed, given } = run;
  const act = (action: () => Promise<unknown>): void => {
    setTrouble(null);
    action().catch((cause: unknown) => setTrouble(cause instanceof Error ? cause.message : String(cause)));
  };
  useEffect(() => {
    document.documentElement.lang = language.value;
  }, [language.value]);
  useEffect(() => showAddress(run), [run]);
  return (
    <>
      <header class="bar">
        <span class="brand">Quorate</span>
        <Tabs
          label={text.title}
          of={protocols.map((each) => [each, protocolName(each)])}
          shown={protocol}
          show={(next) => next !== protocol && setRun({ protocol: next, seed, given: [] })}
          arePages
        />
        <span class="space" />
        <a class="button" href="?exercise">
          {text.toExercises}
        </a>
        <div class="preferences">
          <LanguageAndTheme act={act} />
        </div>
      </header>
      {trouble !== null && (
        <p class="trouble notice" role="alert">
          {trouble}
        </p>
      )}
      <Run
        key={`${protocol} ${seed}`}
        play={(show) => act(async () => show(await play(run)))}
        answers={given}
        give={(answer) => setRun({ ...run, given: [...given, answer] })}
        playNext={() => setRun({ protocol, seed: seed + 1, given: [] })}
      />
    </>
  );
}
