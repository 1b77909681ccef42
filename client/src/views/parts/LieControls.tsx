import { findFacts } from '@quorate/shared/facts';
import type { Strategy } from '@quorate/shared/faults';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { LiarInfo, RoomInfo } from '../../api/types.js';
import { runStrings } from '../../strings/index.js';
import type { Member } from '../members.js';
import { waysToLie } from '../model/lies.js';
import { type Screen, useScreen } from '../screen.js';
import { Button } from './Button.js';

type Props = { readonly member: Member; readonly isOwn: boolean };

/**
 * The controls that make a node Byzantine, for its owner, the host and co-hosts. They start collapsed and
 * look the same for every node, because they can expose a secret Byzantine node and the screen may be
 * projected.
 */
export function LieControls(props: Props) {
  const screen = useScreen();
  const { member, isOwn } = props;
  const [isOpen, setOpen] = useState(false);
  const ref = useRef<HTMLDivElement>(null);
  // Scroll the panel into view, or it would seem not to open when it is below the window's edge.
  useEffect(() => {
    if (isOpen) ref.current?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  const text = runStrings.value.lies;
  const room = screen.app.room.value;
  const directs = room !== null && (room.host || room.coHost);
  if (!screen.isOn || (!isOwn && !member.isSelf && !directs)) return null;
  return (
    <div class="lies" ref={ref}>
      <div class="buttons">
        <Button pressed={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOwn ? text.own : screen.app.lab === null ? text.others : text.alone}
        </Button>
      </div>
      {isOpen && <Choice member={member} off={refusal(screen, member, directs)} />}
    </div>
  );
}

/**
 * Lists the Byzantine strategies. The status text comes after the checkboxes, so that they do not move when
 * it changes.
 */
function Choice(props: { readonly member: Member; readonly off: string | null }) {
  const screen = useScreen();
  const text = runStrings.value.lies;
  const { member, off } = props;
  const lies = liesOf(screen, member).filter(({ ended }) => !ended);
  const { telling, others } = waysToLie(findFacts(screen.app.status.value.protocol ?? '')?.forgery);
  const isOn = (strategy: Strategy): boolean => lies.some((lie) => lie.strategy === strategy);
  const [isAll] = useState(others.some(isOn));
  const way = (strategy: Strategy) => (
    <Way key={strategy} member={member} strategy={strategy} isOn={isOn(strategy)} isOff={off !== null} />
  );
  return (
    <div class="lie-choice">
      <p class="soft">{off ?? text.choose}</p>
      {telling.map(way)}
      {others.length > 0 && (
        <details open={isAll}>
          <summary>{text.more(others.length)}</summary>
          {others.map(way)}
        </details>
      )}
      <Outcome member={member} off={off} lies={lies} />
    </div>
  );
}

/** A checkbox for one Byzantine strategy, with its description. */
function Way(props: {
  readonly member: Member;
  readonly strategy: Strategy;
  readonly isOn: boolean;
  readonly isOff: boolean;
}) {
  const screen = useScreen();
  const text = runStrings.value.lies;
  const { member, strategy, isOn, isOff } = props;
  const { lies } = screen.app.quorate;
  const node = member.id;
  const { room } = screen.app;
  /**
   * The optimistic state of the checkbox. It lasts until the first room update after the request completes.
   * `roomAtCompletion` is null while the request is in progress.
   */
  const [wish, setWish] = useState<{ readonly isOn: boolean; readonly told: RoomInfo | null } | null>(null);
  const isWished = wish !== null && (wish.told === null || wish.told === room.value);
  const toggle = async (): Promise<void> => {
    setWish({ isOn: !isOn, told: null });
    try {
      if (isOn) await lies.remove(node, strategy, screen.run);
      else await lies.add(node, strategy, { run: screen.run });
      setWish({ isOn: !isOn, told: room.value });
    } catch (error) {
      setWish(null);
      throw error;
    }
  };
  const does = { log: undefined, broadcast: text.broadcasts, decision: text.decisions }[screen.kind]?.[
    strategy
  ];
  return (
    <label class="lie-way">
      <input
        type="checkbox"
        checked={isWished ? wish.isOn : isOn}
        disabled={isOff}
        onChange={() => screen.act(toggle)}
      />
      <span>
        <strong>{text.strategies[strategy].name}</strong> {does ?? text.strategies[strategy].text}
      </span>
    </label>
  );
}

/** Shows a node's current Byzantine behaviour and whether it is secret, with buttons to stop or reveal it. */
function Outcome(props: {
  readonly member: Member;
  readonly off: string | null;
  readonly lies: readonly LiarInfo[];
}) {
  const screen = useScreen();
  const text = runStrings.value.lies;
  const { member, off, lies } = props;
  const { quorate } = screen.app;
  const isSuspect = lies.length === 0 && suspicion(screen, member) !== null;
  const isRevealed = lies.length > 0 && lies.every(({ revealed }) => revealed);
  const nothing = lies.length === 0 && !isSuspect ? text.nothingToReveal : null;
  return (
    <>
      <p class="lie-now" role="status">
        {outcomeText(screen, member, lies)}
      </p>
      <div class="buttons">
        <Button
          kind="main"
          off={off ?? nothing}
          onClick={() => screen.act(() => quorate.lies.remove(member.id, undefined, screen.run))}
        >
          {text.stop}
        </Button>
        <Button
          kind="fault"
          off={nothing ?? (isRevealed ? text.isRevealed : null)}
          onClick={() => screen.act(() => quorate.reveal(member.id, screen.run))}
        >
          {text.reveal}
        </Button>
      </div>
    </>
  );
}

function outcomeText(screen: Screen, member: Member, lies: readonly LiarInfo[]): string {
  const text = runStrings.value.lies;
  const named = (ways: readonly Strategy[]): string =>
    ways.map((strategy) => text.strategies[strategy].name).join(', ');
  if (lies.length > 0) {
    const isSecret = lies.some(({ revealed }) => !revealed);
    return `${text.now(named(lies.map(({ strategy }) => strategy)))} ${isSecret ? text.secret : text.revealed}`;
  }
  if (member.lied.length > 0) return text.ended(named(member.lied));
  return suspicion(screen, member) ?? (member.isSelf ? text.honest : text.honestHere);
}

/**
 * Describes the evidence against a node that this tab does not know to be Byzantine. Returns null if there is
 * none or the node is this tab's own.
 */
function suspicion(screen: Screen, { id, isSelf, lied }: Member): string | null {
  const text = runStrings.value.lies;
  const against = screen.app.evidence.value.filter(({ run, sender }) => run === screen.run && sender === id);
  if (isSelf || lied.length > 0 || against.length === 0) return null;
  return against.some(({ kind }) => kind === 'signed') ? text.proved : text.contradicted;
}

/** Returns the current and past Byzantine behaviours of a node that this tab knows about. */
function liesOf(screen: Screen, { id }: Member): readonly LiarInfo[] {
  return screen.app.room.value?.liars.filter(({ node }) => node === id) ?? [];
}

/** Returns why this tab cannot change the node's Byzantine behaviour now, or null if it can. */
function refusal(screen: Screen, member: Member, directs: boolean): string | null {
  const text = runStrings.value.lies;
  const room = screen.app.room.value;
  if (!directs && room?.students === 'nothing') return text.notAllowed;
  if (!directs && liesOf(screen, member).some(({ ended, mayEnd }) => !ended && !mayEnd))
    return text.hostsWish;
  if (member.look === 'left') return runStrings.value.faults.isLeft;
  return member.tab !== undefined && member.tab.presence !== 'here' ? text.tabClosed : null;
}
