import type { Break, RuleVerdict } from '@quorate/shared/check';
import type { ComponentChildren } from 'preact';
import type { Safety as Judged } from '../../api/types.js';
import { isolated, runStrings } from '../../strings/index.js';
import { labAt, localAt } from '../model/clock.js';
import { Button } from '../parts/Button.js';
import { protocolName } from '../parts/protocol-names.js';
import { wordsOf } from '../parts/protocol-words.js';
import { Sentence } from '../parts/Sentence.js';
import { type Screen, useScreen } from '../screen.js';
import { Evidence, liesOf } from './Evidence.js';
import { behindMs, safetyShown } from './safety-shown.js';

const glyphs = { holds: '✓', broken: '✗', unchecked: '…' } as const;

/**
 * Summarises the status of all invariants in a few words. `isAlarm` is true if one is violated or there is
 * evidence against a node.
 */
export function rulesInShort(
  screen: Screen,
  { rules, missing }: Judged,
): { readonly text: string; readonly isAlarm: boolean } {
  const text = runStrings.value.safety;
  const [broken, holding] = (['broken', 'holds'] as const).map(
    (wanted) => rules.filter(({ verdict }) => verdict === wanted).length,
  );
  if (broken !== undefined && broken > 0) return { text: `✗ ${text.brokenInShort(broken)}`, isAlarm: true };
  if (liesOf(screen).nodes.length > 0) return { text: `✗ ${text.liesInShort}`, isAlarm: true };
  const isWhole = holding === rules.length && missing === 0;
  return { text: isWhole ? `✓ ${text.holdInShort(rules.length)}` : text.title, isAlarm: false };
}

/**
 * Lists the invariants that are checked against the nodes' reports, each with its status. A violation comes
 * with an explanation and links to its events.
 */
export function Rules() {
  const screen = useScreen();
  const safety = safetyShown(screen);
  const text = runStrings.value.safety;
  if (safety === null) return null;
  const rulesThat = (wanted: RuleVerdict['verdict']): readonly RuleVerdict[] =>
    safety.rules.filter(({ verdict }) => verdict === wanted);
  return (
    <section class="panel safety" aria-label={text.title}>
      <Head {...{ safety, screen }} />
      <Evidence />
      <ul class="safety-rules">
        {rulesThat('broken').map((rule) => (
          <BrokenRule key={rule.rule} {...{ rule, safety, screen }} />
        ))}
        {[...rulesThat('unchecked'), ...rulesThat('holds')].map((rule) => (
          <li key={rule.rule}>
            <Verdict rule={rule} />
            <p class="soft">{text.sentenceOf(rule.rule, rule.sentence)}</p>
          </li>
        ))}
      </ul>
      <p class="soft">
        {text.borne(safety.liarsTolerated)}
        {safety.leftOut.length > 0 && ` ${text.leftOut(safety.leftOut.length)}`}
      </p>
    </section>
  );
}

function Head(props: { readonly safety: Judged; readonly screen: Screen }) {
  return (
    <header>
      <h2>{runStrings.value.safety.title}</h2>
      <p role="status">
        <Summary {...props} />
      </p>
    </header>
  );
}

function Summary({ safety, screen }: { readonly safety: Judged; readonly screen: Screen }) {
  const text = runStrings.value.safety;
  const { rules, missing, reporters, leftOut } = safety;
  const tooMany = tooManyLie(safety, screen);
  const isAlone = leftOut.length > 0 && reporters < 2;
  const broken = rules.filter(({ verdict }) => verdict === 'broken').length;
  const untold = rules.filter(({ verdict }) => verdict === 'unchecked').length;
  const look = broken > 0 ? 'broken' : untold > 0 || missing > 0 ? 'unchecked' : 'holds';
  const words =
    broken > 0
      ? text.someBroken(broken, rules.length)
      : isAlone
        ? text.unjudged
        : missing > 0
          ? text.incomplete(missing)
          : untold > 0
            ? text.someHold(rules.length - untold, rules.length)
            : text.allHold(rules.length);
  return (
    <span class={`verdict ${look}`}>
      <span aria-hidden="true">{glyphs[look]}</span> {words}
      {/* A violated invariant shows this warning in its own line. */}
      {broken === 0 && tooMany !== null && `. ${tooMany}`}
    </span>
  );
}

/** Returns a warning if more nodes are proven Byzantine than the protocol tolerates, or null otherwise. */
function tooManyLie({ leftOut, liarsTolerated: borne }: Judged, screen: Screen): string | null {
  const { voters, protocol } = screen.app.status.value;
  if (leftOut.length <= borne) return null;
  return runStrings.value.safety.tooMany(leftOut.length, voters.length, protocolName(protocol ?? ''), borne);
}

type RuleProps = { readonly rule: RuleVerdict; readonly safety: Judged; readonly screen: Screen };

function BrokenRule(props: RuleProps) {
  return (
    <li>
      <Verdict rule={props.rule}>
        <Because {...props} />
      </Verdict>
      <Reasons rule={props.rule} screen={props.screen} />
    </li>
  );
}

function Verdict(props: { readonly rule: RuleVerdict; readonly children?: ComponentChildren }) {
  const text = runStrings.value.safety;
  const { rule, verdict, sentence } = props.rule;
  return (
    <span class={`verdict ${verdict}`}>
      <span aria-hidden="true">{glyphs[verdict]}</span> <strong title={sentence}>{text.nameOf(rule)}</strong>{' '}
      {text.verdicts[verdict]}
      {props.children}
    </span>
  );
}

/** Names the likely cause of a violation, such as the nodes that may be Byzantine. */
function Because({ rule, safety, screen }: RuleProps) {
  const text = runStrings.value.safety;
  const tooMany = tooManyLie(safety, screen);
  if (tooMany !== null) return <>: {tooMany}</>;
  if (rule.kind === 'fresh-reads') return <>: {text.clocks}</>;
  const suspects = rule.unless.map((id) => isolated(screen.nameOf(id)));
  // If the protocol tolerates no Byzantine node, the nodes whose reports conflict may be victims and not the
  // cause.
  const { liarsTolerated: borne } = safety;
  const { voters } = screen.app.status.value;
  const why = borne === 0 ? text.eitherWay(suspects) : text.unless(suspects, borne, voters.length);
  return <Sentence text={`: ${why}`} />;
}

function Reasons({ rule, screen }: { readonly rule: RuleVerdict; readonly screen: Screen }) {
  const text = runStrings.value.safety;
  const [found] = rule.breaks;
  if (found === undefined) return null;
  const said = reasonOf(rule, found, screen);
  return (
    <div class="reason">
      <p>
        <Sentence text={said} />
        {rule.count > 1 && <small> {text.andMore(rule.count - 1)}</small>}
      </p>
      <div class="buttons">
        {found.sides.map(({ event }) => (
          <Button key={`${event.node} ${event.seq}`} onClick={() => jump(screen, event, said)}>
            {text.show(screen.nameOf(event.node))}
          </Button>
        ))}
      </div>
    </div>
  );
}

/**
 * Explains in one sentence why an invariant is violated. Returns an empty string if there is nothing to
 * explain.
 */
export function whyBroken(rule: RuleVerdict, safety: Judged, screen: Screen): string {
  const tooMany = tooManyLie(safety, screen);
  return tooMany === null ? describeBreak(rule, screen) : `${tooMany}.`;
}

/**
 * Describes the first conflict among the reports about an invariant. Returns an empty string if there is
 * none.
 */
export function describeBreak(rule: RuleVerdict, screen: Screen): string {
  const [found] = rule.breaks;
  return found === undefined ? '' : reasonOf(rule, found, screen);
}

/** Describes one conflict between reports, with the names and numbers involved. */
function reasonOf({ kind }: RuleVerdict, { subject, sides }: Break, screen: Screen): string {
  const { reasons } = runStrings.value.safety;
  const name = (id: string): string => isolated(screen.nameOf(id));
  const [one, other] = sides;
  if (one === undefined || other === undefined) return '';
  const last = subject.split(' ').at(-1) ?? '';
  const speakers = sides.map(({ nodes }) => nodes.map(name));
  const [first = [], second = []] = speakers;
  const me = name(one.event.node);
  const { reign } = wordsOf(screen.profile);
  switch (kind) {
    case 'leads':
      return reasons.leads(name(one.value), name(other.value), `${reign} ${last}`);
    case 'votes':
      return reasons.votes(me, name(one.value), name(other.value), `${reign} ${last}`);
    case 'fresh-reads':
      return reasons.stale(me, name(subject), one.value, name(other.event.node), other.value);
    case 'one-value':
      return subject === '' ? reasons.decided(first, second) : reasons.accepted(last, first, second);
    case 'applied':
      if (subject.startsWith('sequence ')) return reasons.committed(last, first, second);
      return reasons.applied(last, first, one.value.slice(0, 6), second, other.value.slice(0, 6));
    case 'prepared':
      return reasons.prepared(subject.split(' ')[0] ?? '', last, first, second);
    case 'in-order':
      return reasons.inOrder(me, other.value, one.value);
    case 'reign-rises':
      return reasons.reign(me, `${reign} ${one.value}`, other.value);
    case 'delivered-once':
      return reasons.twice(me, last);
    case 'same-content':
      return reasons.content(first, second);
    case 'fifo':
      return reasons.fifo(me, other.value, one.value);
  }
}

/**
 * Jumps to a reported event: highlights it in the event log, centres the space-time diagram on it and selects
 * its node.
 */
function jump(screen: Screen, event: Break['sides'][number]['event'], said: string): void {
  const { clock, run } = screen.store.panels.peek();
  if (run === null) return;
  const atMs = labAt(clock, localAt(clock, event.node, event.wallMs + behindMs(screen)));
  screen.jumpedTo.value = { run, node: event.node, atMs, said };
  screen.chosenNode.value = event.node;
  screen.showPanel('messages');
  screen.store.stir();
}
