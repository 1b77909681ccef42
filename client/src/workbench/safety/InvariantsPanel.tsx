import type { InvariantVerdict, TraceViolation } from '@quorate/checkers/traces';
import type { ComponentChildren } from 'preact';
import type { SafetyReport } from '../../api/types.js';
import { type Cluster, getProtocolKind } from '../../cluster/cluster.js';
import { listRunning } from '../../cluster/state/narration/current-state.js';
import { eventToLocalTime, localToClusterTime } from '../../cluster/state/view-state/clock.js';
import { describeInvariant } from '../../protocols/common/invariant-text.js';
import { customText } from '../../protocols/custom/text.js';
import { Button } from '../../ui/Button.js';
import { Sentence } from '../../ui/Sentence.js';
import { joinSentences, markUpNodeName } from '../../ui/text/sentence.js';
import { Slot } from '../feature.js';
import { describeUnsafeRules, isUnsafe } from '../rules/describe-rules.js';
import { RunRulesNotice } from '../rules/RulesNotice.js';
import { findRunRules, getDisplayedRun, getRunProtocol, getRunProtocolText } from '../run-protocol.js';
import { type Stores, useCluster, useStores } from '../stores/index.js';
import { getTimeline } from '../stores/timeline.js';
import { describeFirstConflict } from './describe-violation.js';
import { getDisplayedSafetyReport } from './displayed-safety.js';
import { safetyText } from './text.js';
import './invariants.css';

const glyphs = { holds: '✓', violated: '✗', unchecked: '…' } as const;

/**
 * Lists the protocol's safety invariants and whether each holds. A violation comes with an explanation and
 * links to the trace events that show it.
 */
export function InvariantsPanel() {
  const { cluster, viewStore } = useStores();
  const safety = getDisplayedSafetyReport({ viewStore });
  const text = safetyText.value;
  if (safety === null) return null;
  const { paperInvariants } = getRunProtocol(cluster);
  const inPaper = safety.invariants.filter(({ invariant }) => paperInvariants?.names.includes(invariant));
  const others = safety.invariants.filter((invariant) => !inPaper.includes(invariant));
  const rules = findRunRules(cluster);
  const hasFaultModel = getProtocolKind(cluster) !== 'custom' && !(rules && isUnsafe(rules));
  return (
    <section class="panel safety" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
        <p role="status">
          <Summary safety={safety} />
        </p>
      </header>
      <RunRulesNotice />
      <Slot name="aboveInvariants" />
      {paperInvariants !== undefined && (
        <>
          <h3 class="invariant-heading">{text.paperInvariants(paperInvariants.figure)}</h3>
          <InvariantList invariants={inPaper} safety={safety} />
          <h3 class="invariant-heading">{text.otherInvariants}</h3>
        </>
      )}
      <InvariantList invariants={others} safety={safety} />
      <p class="muted">
        {hasFaultModel && text.tolerance(safety.byzantineTolerated)}
        {safety.excluded.length > 0 && ` ${text.leftOut(safety.excluded.length)}`}
      </p>
    </section>
  );
}

function InvariantList({
  invariants,
  safety,
}: Pick<SafetyReport, 'invariants'> & { readonly safety: SafetyReport }) {
  const cluster = useCluster();
  const invariantsWith = (wanted: InvariantVerdict['verdict']): readonly InvariantVerdict[] =>
    invariants.filter(({ verdict }) => verdict === wanted);
  return (
    <ul class="invariant-list">
      {invariantsWith('violated').map((result) => (
        <ViolatedInvariant key={result.invariant} invariant={result} safety={safety} />
      ))}
      {[...invariantsWith('unchecked'), ...invariantsWith('holds')].map((result) => (
        <li key={result.invariant}>
          <Verdict invariant={result} />
          <p class="muted">{describeInvariant(getRunProtocolText(cluster).invariants, result).description}</p>
        </li>
      ))}
      {getProtocolKind(cluster) === 'broadcast' && <BroadcastAgreement />}
    </ul>
  );
}

/** Shows whether every running node has delivered the messages that one of them has delivered. */
function BroadcastAgreement() {
  const stores = useStores();
  const { cluster, viewStore } = stores;
  const text = safetyText.value.broadcastAgreement;
  const showsRemark = getRunProtocol(cluster).isNeverRelayed === true;
  const { narration } = viewStore.panels.value;
  const [{ broadcasts }, running] = [narration, listRunning(narration)];
  const pending = [...broadcasts.values()].filter(
    ({ deliveredBy }) => new Set(running.map((node) => deliveredBy.has(node))).size > 1,
  ).length;
  const verdict = pending === 0 ? 'holds' : 'unchecked';
  return (
    <li>
      <span class={`verdict ${verdict}`}>
        <span aria-hidden="true">{glyphs[verdict]}</span> <strong>{text.name}</strong> {text.status(pending)}
      </span>
      <p class="muted">
        {text.description} {showsRemark && text.notGuaranteed(getRunProtocolText(cluster).name)}
      </p>
    </li>
  );
}

function Summary({ safety }: { readonly safety: SafetyReport }) {
  const cluster = useCluster();
  const text = safetyText.value;
  const { invariants, missing, reporters, excluded } = safety;
  const toleranceWarning = describeExceededTolerance(safety, cluster);
  const isAlone = excluded.length > 0 && reporters < 2;
  const violated = invariants.filter(({ verdict }) => verdict === 'violated').length;
  const unreported = invariants.filter(({ verdict }) => verdict === 'unchecked').length;
  const look = violated > 0 ? 'violated' : unreported > 0 || missing > 0 ? 'unchecked' : 'holds';
  const summary =
    violated > 0
      ? text.someViolated(violated, invariants.length)
      : isAlone
        ? text.uncheckable
        : missing > 0
          ? text.incomplete(missing)
          : unreported > 0
            ? text.someHold(invariants.length - unreported, invariants.length)
            : text.allHold(invariants.length);
  return (
    <span class={`verdict ${look}`}>
      <span aria-hidden="true">{glyphs[look]}</span> {summary}
      {/* A violated invariant shows this warning in its own line. */}
      {violated === 0 && toleranceWarning !== null && `. ${toleranceWarning}`}
    </span>
  );
}

/** Returns a warning if more nodes are proven Byzantine than the protocol tolerates, or null otherwise. */
function describeExceededTolerance(
  { excluded, byzantineTolerated: tolerated }: SafetyReport,
  cluster: Cluster,
): string | null {
  const { voters } = cluster.status.value;
  if (excluded.length <= tolerated) return null;
  return safetyText.value.tooMany(
    excluded.length,
    voters.length,
    getRunProtocolText(cluster).name,
    tolerated,
  );
}

type InvariantProps = {
  readonly invariant: InvariantVerdict;
  readonly safety: SafetyReport;
};

function ViolatedInvariant(props: InvariantProps) {
  const { invariant } = props;
  // Every faulty program is listed. For other invariants, the first violation is enough.
  const shown =
    invariant.kind === 'node-rules'
      ? invariant.violations.map((each) => ({ ...invariant, violations: [each], count: 1 }))
      : [invariant];
  return (
    <li>
      <Verdict invariant={props.invariant}>
        <LikelyCause {...props} />
      </Verdict>
      {shown.map((each, i) => (
        <Reasons key={i} invariant={each} />
      ))}
    </li>
  );
}

function Verdict(props: { readonly invariant: InvariantVerdict; readonly children?: ComponentChildren }) {
  const text = safetyText.value;
  const { verdict, description } = props.invariant;
  const { name } = describeInvariant(getRunProtocolText(useCluster()).invariants, props.invariant);
  return (
    <span class={`verdict ${verdict}`}>
      <span aria-hidden="true">{glyphs[verdict]}</span> <strong title={description}>{name}</strong>{' '}
      {text.verdicts[verdict]}
      {props.children}
    </span>
  );
}

/** Names the likely cause of a violation, such as the nodes that may be Byzantine. */
function LikelyCause({ invariant, safety }: InvariantProps) {
  const { cluster, roster } = useStores();
  const text = safetyText.value;
  const lostDisks = safety.lostDisks.map((id) => markUpNodeName(roster.nameOf(id)));
  const rules = findRunRules(cluster);
  if (lostDisks.length > 0) {
    const changes = rules && isUnsafe(rules) ? describeUnsafeRules(rules) : '';
    return <Sentence text={`: ${joinSentences(`${text.disk.lost(lostDisks)}.`, changes)}`} />;
  }
  const toleranceWarning = describeExceededTolerance(safety, cluster);
  if (rules && isUnsafe(rules))
    return (
      <>
        : {describeUnsafeRules(rules)} {toleranceWarning}
      </>
    );
  if (toleranceWarning !== null) return <>: {toleranceWarning}</>;
  if (invariant.kind === 'fresh-reads') return <>: {text.clocks}</>;
  if (invariant.kind === 'output-safety' || invariant.kind === 'node-rules')
    return <>: {customText.value.causes[invariant.kind]}</>;
  const suspects = invariant.unless.map((id) => markUpNodeName(roster.nameOf(id)));
  // If the protocol tolerates no Byzantine node, the nodes whose reports conflict may be victims and not the
  // cause.
  const { byzantineTolerated: tolerated } = safety;
  const { voters } = cluster.status.value;
  const why = tolerated === 0 ? text.eitherWay(suspects) : text.unless(suspects, tolerated, voters.length);
  return <Sentence text={`: ${why}`} />;
}

function Reasons({ invariant }: { readonly invariant: InvariantVerdict }) {
  const stores = useStores();
  const text = safetyText.value;
  const [found] = invariant.violations;
  if (found === undefined) return null;
  const description = describeFirstConflict(invariant, getDisplayedRun(stores));
  return (
    <div class="reason">
      <p>
        <Sentence text={description} />
        {invariant.count > 1 && <small> {text.andMore(invariant.count - 1)}</small>}
      </p>
      <div class="buttons">
        {found.sides
          .filter(({ event }, i) => event !== found.sides[i - 1]?.event)
          .map(({ event }) => (
            <Button key={`${event.node} ${event.seq}`} onClick={() => jump(stores, event, description)}>
              {text.show(stores.roster.nameOf(event.node))}
            </Button>
          ))}
      </div>
    </div>
  );
}

/** Shows the messages and events that led up to a reported event. */
function jump(stores: Stores, event: TraceViolation['sides'][number]['event'], description: string): void {
  const { viewStore, navigation } = stores;
  const timeline = getTimeline(stores);
  const { clock, run } = viewStore.panels.peek();
  if (run === null) return;
  const atMs = localToClusterTime(clock, eventToLocalTime(clock, event.node, event.wallMs));
  timeline.jumpedTo.value = { run, node: event.node, atMs, description };
  navigation.panel.value = 'events';
  viewStore.requestRedraw();
}

/** Says in a few words whether the invariants hold. Renders nothing while reports are missing. */
export function InvariantsStatus({ onlyIfViolated = false }: { readonly onlyIfViolated?: boolean }) {
  const stores = useStores();
  const text = safetyText.value;
  const safety = getDisplayedSafetyReport(stores);
  if (safety === null) return null;
  const { invariants, missing } = safety;
  const violated = invariants.filter(({ verdict }) => verdict === 'violated').length;
  if (violated > 0) return <span class="verdict violated">✗ {text.violatedInShort(violated)}</span>;
  if (onlyIfViolated || missing > 0 || invariants.some(({ verdict }) => verdict !== 'holds')) return null;
  return <span class="muted">✓ {text.holdInShort(invariants.length)}</span>;
}
