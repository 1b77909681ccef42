import type { MessageInfo } from '@quorate/shared/core';
import type { ComponentChildren } from 'preact';
import type { StepInput } from '../../api/types.js';
import { num, runStrings } from '../../strings/index.js';
import { inboxOf, isFirst } from '../model/reduce.js';
import type { Flight } from '../model/state.js';
import { Button } from '../parts/Button.js';
import { Mark } from '../parts/Mark.js';
import { useWords } from '../parts/protocol-words.js';
import { useTick } from '../parts/useTick.js';
import { useScreen } from '../screen.js';

/** Digits of a digest, as many as the sequence numbers show. */
const digitsShown = 4;
/** Messages that a list has room for; it keeps the room, or all below would jump with every heartbeat. */
const messagesShown = 3;
/** While the lab is paused the list scrolls: each of them can be chosen. */
const messagesShownPaused = 40;

/** A node's timers and waiting messages, in a part of their own. */
export function Waits(props: { readonly node: string; readonly name: string }) {
  const screen = useScreen();
  const text = runStrings.value.inspector;
  const inbox = inboxOf(screen.store.panels.value, props.node);
  return (
    <div class="part waits">
      <div class="waits-head">
        <h3>{text.waiting(props.name)}</h3>
        {inbox.length > messagesShown && <p class="why">{text.count(inbox.length)}</p>}
      </div>
      <WaitsList node={props.node} />
    </div>
  );
}

/** A node's timers, and the messages in its inbox, the next one first. As high with them as without. */
export function WaitsList(props: { readonly node: string }) {
  const screen = useScreen();
  const view = screen.store.panels.value;
  const inbox = inboxOf(view, props.node);
  const { paused } = screen.app.status.value;
  const shown = inbox.slice(0, paused ? messagesShownPaused : messagesShown);
  const isEmpty = inbox.length === 0 && Object.keys(view.nodes.get(props.node)?.timers ?? {}).length === 0;
  return (
    <ul class={`waits-list ${paused ? 'paused' : ''}`}>
      <Timers node={props.node} />
      {shown.map((flight) => (
        <Waiting key={flight.id} flight={flight} isFirst={isFirst(view, flight)} />
      ))}
      {isEmpty && <li class="why">{runStrings.value.inspector.nothingWaits}</li>}
    </ul>
  );
}

function Waiting(props: { readonly flight: Flight; readonly isFirst: boolean }) {
  const screen = useScreen();
  const { id, info, from, to } = props.flight;
  const sender = screen.nameOf(from);
  const { kinds, mine } = useWords();
  const kind = kinds?.[info.kind] ?? info.kind;
  const { ballot } = info.summary;
  const carries = typeof ballot === 'number' ? mine.reign(ballot) : carriesText(info);
  const about = [sender, carries].filter((part) => part !== '').join(' · ');
  return (
    <StepItem
      title={`${kind} ${runStrings.value.inspector.from(sender)}`}
      does={runStrings.value.step.deliver(kind)}
      off={props.isFirst ? null : runStrings.value.errors['not-first']}
      next={{ node: to, deliver: id, kind: info.kind }}
      // Among many who look on, one message more or less is no story.
      otherwise={
        screen.app.lab?.exercise === null
          ? { does: runStrings.value.step.lose(kind), next: { node: to, lose: id, kind: info.kind } }
          : undefined
      }
    >
      <Mark info={info} />
      <span class="kind clip">{kind}</span>
      <span class="about clip">{about}</span>
    </StepItem>
  );
}

/** Something that waits; while the lab is paused a click on it lets it happen. */
function StepItem(props: {
  readonly title: string;
  readonly does: string;
  readonly off: string | null;
  readonly next: StepInput;
  readonly otherwise?: { readonly does: string; readonly next: StepInput } | undefined;
  readonly class?: string;
  readonly children: ComponentChildren;
}) {
  const screen = useScreen();
  const { paused } = screen.app.status.value;
  const look = `wait ${props.class ?? ''}`;
  if (!paused || screen.app.watching || screen.app.recorded !== undefined) {
    return (
      <li class={look} title={props.title}>
        {props.children}
      </li>
    );
  }
  const off = screen.labOff() ?? props.off;
  const { otherwise } = props;
  return (
    <li class={otherwise === undefined ? '' : 'wait-choice'}>
      <button
        type="button"
        class={`${look} stepping`}
        title={off ?? props.does}
        aria-disabled={off !== null}
        onClick={() => {
          if (off === null) screen.act(() => screen.app.quorate.step(props.next, screen.run));
        }}
      >
        {props.children}
      </button>
      {otherwise !== undefined && (
        <Button
          kind="quiet"
          off={off}
          title={otherwise.does}
          label={otherwise.does}
          onClick={() => screen.act(() => screen.app.quorate.step(otherwise.next, screen.run))}
        >
          ×
        </Button>
      )}
    </li>
  );
}

/** The load of a message; votes and answers carry no entries, and none without them is a heartbeat. */
function carriesText(info: MessageInfo): string {
  const { sequence, digest } = info.summary;
  // Its statement on each place: who says one thing here and another there can be seen by that.
  if (typeof sequence === 'number' && typeof digest === 'string')
    return `${num(sequence)}: ${digest.slice(0, digitsShown)}`;
  return info.kind === 'AppendEntries' || info.entries > 0
    ? runStrings.value.inspector.carries(info.entries)
    : '';
}

/** A node's timers and what is left of them. */
function Timers(props: { readonly node: string }) {
  const screen = useScreen();
  useTick(200);
  const text = runStrings.value;
  const timers = Object.entries(screen.store.panels.value.nodes.get(props.node)?.timers ?? {});
  const nowMs = screen.store.labNowMs();
  // As long as a person waits for it.
  const { pace } = screen.store.panels.value.clock;
  return (
    <>
      {timers.map(([name, timer]) => {
        const allMs = Math.max(1, timer.dueMs - timer.setMs);
        const leftMs = Math.min(allMs, Math.max(0, timer.dueMs - nowMs));
        return (
          <StepItem
            class="running"
            key={name}
            title={text.timers[name] ?? name}
            does={text.step.fire(text.timers[name] ?? name)}
            off={null}
            next={{ node: props.node, fire: name }}
          >
            <svg class="timer" viewBox="-10 -10 20 20" aria-hidden="true">
              <circle r="7" class="track" />
              <circle
                r="7"
                class="left"
                pathLength="1"
                stroke-dasharray={`${leftMs / allMs} 1`}
                transform="rotate(-90)"
              />
            </svg>
            <span class="kind clip">{text.timers[name] ?? name}</span>
            <span class="about clip">
              {text.inspector.left(text.common.ms(leftMs / pace), text.common.ms(allMs / pace))}
            </span>
          </StepItem>
        );
      })}
    </>
  );
}
