import { getOwn } from '@quorate/protocols/core';
import { Button } from '../../../ui/Button.js';
import { useStores } from '../../../workbench/stores/index.js';
import type { CounterexamplePlayer } from './player.js';
import { type CounterexampleText, counterexamplesText } from './text.js';
import '../../../classroom/try-next/try-next.css';

type Content = { readonly sentence: string; readonly label: string; press(): Promise<void> };

/** The card that says what the next step of a counterexample does, and at the end why safety failed or held. */
export function CounterexampleCard({ player }: { readonly player: CounterexamplePlayer }) {
  const { cluster, commands } = useStores();
  // Every action of the user changes the status, and may end the script.
  void cluster.status.value;
  const { sentence, label, press } = describeCard(player);
  const { title } = counterexamplesText.value;
  return (
    <section class="try-next counterexample" aria-label={title}>
      <div class="try-next-words" aria-live="polite" aria-atomic="true">
        <small aria-hidden="true">{title}</small>
        <p>{sentence}</p>
      </div>
      <Button kind="main" onClick={() => commands.act(press)}>
        {label}
      </Button>
      <span />
    </section>
  );
}

export function describeCard(player: CounterexamplePlayer): Content {
  const text = counterexamplesText.value;
  const { protocol, topic } = player.options;
  const { isChanged, step, isPlaying } = player.state.value;
  const story = getOwn(
    getOwn<{ readonly [topic: string]: CounterexampleText }>(text.stories, protocol) ?? {},
    topic,
  );
  if (story === undefined) throw new RangeError(`The counterexample ${protocol} ${topic} has no text.`);
  if (!isPlaying && !player.isOnScript)
    return { sentence: text.takenOver, label: text.startAgain, press: () => player.start(isChanged) };
  const sentence = (!isChanged && step === 1 && story.keptDisk) || story.steps[step];
  if (sentence !== undefined) {
    const label = (isPlaying ? text.playing : text.play)(step + 1, story.steps.length);
    return { sentence, label, press: () => player.playStep() };
  }
  const variant =
    topic === 'empty-disk' ? text.again.disk : topic === 'quorum' ? text.again.quorum : text.again.rule;
  return {
    sentence: isChanged ? story.violated : story.held,
    label: isChanged ? variant.standard : variant.changed,
    press: () => player.start(!isChanged),
  };
}
