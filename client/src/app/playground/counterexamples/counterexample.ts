import type { CounterexampleTopic } from '../../../workbench/rules/counterexample-link.js';
import type { ScriptedRun } from './scripted-run.js';

/** A short run that violates safety if one rule is changed, and that is safe otherwise. */
export type Counterexample = {
  /** The lines of the situation from which it starts. */
  readonly nodes: string;
  /** The situation's lines that make the change. The default switches off the rule that the topic names. */
  readonly change?: string;
  /** What each press plays. The steps are the same with the standard rules, except that no disk is lost. */
  readonly steps: readonly ((run: ScriptedRun, isChanged: boolean) => Promise<void>)[];
};

export type Counterexamples = { readonly [Topic in CounterexampleTopic]?: Counterexample };

/** Crashes and restarts a node, which may lose its disk in between. */
export async function reboot(run: ScriptedRun, name: string, losesDisk = false): Promise<void> {
  await run.crash(name);
  await run.restart(name, losesDisk);
}
