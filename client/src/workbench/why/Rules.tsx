import { hasChangedQuorum } from '@quorate/protocols/core';
import { useState } from 'preact/hooks';
import { listRules, type Rule } from '../../protocols/rule-book.js';
import { Button } from '../../ui/Button.js';
import { findRunRules, getRunProtocol } from '../run-protocol.js';
import { useStores, useViewStore } from '../stores/index.js';
import { whyText } from './text.js';
import './why.css';

/** The rules whose statements give the standard size of a quorum, in the protocols that let a run set another. */
const quorumRules: ReadonlySet<string> = new Set([
  'win-majority',
  'commit-on-majority',
  'pre-vote',
  'check-quorum',
  'confirm-reads',
  'wait-for-majority',
  'adopt-accepted-value',
  'learn-from-majority',
  'quorums',
  'prepare-quorum',
  'commit-phase',
]);

/** A rule's name, its source, and its statement. */
export function RuleStatement({ rule }: { readonly rule: Rule }) {
  const isOff = useViewStore().safety.value?.disabledRules.some((id) => id === rule.id) === true;
  const rules = findRunRules(useStores().cluster);
  const isResized = !isOff && quorumRules.has(rule.id) && hasChangedQuorum(rules?.quorumSizes);
  return (
    <p class="rule-statement">
      <b>{rule.name}</b> <small>({rule.source})</small>
      {isOff && <span class="why-warning"> {whyText.value.switchedOff}</span>}
      {isResized && <span class="why-warning"> {whyText.value.otherQuorum}</span>}
      <span class="rule-words">{rule.statement}</span>
    </p>
  );
}

/** Unfolds the group of the deciding rule like a procedure with one line marked, and from there the whole table. */
export function RuleAmongNeighbours({ deciding }: { readonly deciding: Rule }) {
  const { rules: book, text: protocolText } = getRunProtocol(useStores().cluster);
  const [isWhole, setWhole] = useState(false);
  const text = whyText.value;
  const rules = book === undefined ? [] : listRules(book);
  const groups = isWhole ? [...new Set(rules.map(({ group }) => group))] : [deciding.group];
  return (
    <details class="rule-table">
      <summary>{text.neighbours}</summary>
      {groups.map((group) => (
        <div key={group}>
          <h4>{group}</h4>
          <ol>
            {rules
              .filter((rule) => rule.group === group)
              .map((rule) => (
                <li key={rule.id} aria-current={rule.id === deciding.id}>
                  <RuleStatement rule={rule} />
                  {rule.id === deciding.id && <p>{rule.prevents}</p>}
                </li>
              ))}
          </ol>
        </div>
      ))}
      <Button onClick={() => setWhole(!isWhole)}>
        {isWhole ? text.oneGroup : text.allRules(protocolText.value.name)}
      </Button>
    </details>
  );
}
