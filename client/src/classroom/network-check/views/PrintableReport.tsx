import { formatDateTime } from '../../../ui/text/format-time.js';
import type { PartialNetworkCheckResults } from '../findings.js';
import { listRequiredFirewallRules } from '../firewall-rules.js';
import type { RunningNetworkCheck } from '../host-check.js';
import { computePhoneVerdict, getNetworkCheckStatus } from '../verdict.js';
import { networkCheckText } from './text.js';
import './network-check.css';

type Props = { readonly opened: RunningNetworkCheck; readonly all: readonly PartialNetworkCheckResults[] };

/**
 * A one-page report for the school's network administrators, visible only in print. It shows counts instead
 * of listing phones, so its length is constant.
 */
export function PrintableReport({ opened, all }: Props) {
  const text = networkCheckText.value.sheet;
  const checked = all.filter((found) => computePhoneVerdict(found) !== null);
  return (
    <article class="check-report">
      <h1>{text.title}</h1>
      <p>{text.what}</p>
      <h2>
        {text.found} <small>{formatDateTime(Date.now())}</small>
      </h2>
      <p>
        {checked.length === 0 ? text.noDevices : text.checked(checked.length)}{' '}
        {checked.some((found) => getNetworkCheckStatus('direct', found) === 'failed') && (
          <strong>{text.someIsolated}</strong>
        )}
      </p>
      {checked.length > 0 && <Counts all={checked} />}
      <p>
        {text.unseen} <span class="blank" />
      </p>
      <h2>{text.allow}</h2>
      <FirewallRules opened={opened} />
      {opened.addresses.isLaptop && <p>{text.ownMachine}</p>}
      <p>{text.again(opened.addresses.page.href)}</p>
    </article>
  );
}

function Counts({ all }: Pick<Props, 'all'>) {
  const text = networkCheckText.value.sheet;
  const paths = ['server', 'direct', 'neighbour', 'turn', 'relay'] as const;
  const count = (path: (typeof paths)[number], ...outcomes: readonly unknown[]): number =>
    all.filter((found) => outcomes.includes(found[path])).length;
  return (
    <table>
      <thead>
        <tr>
          {[text.tried, text.works, text.fails, text.untried].map((title) => (
            <th key={title}>{title}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {paths.map((path) => {
          const works = count(path, 'ok', 'websocket');
          const fails = count(path, 'failed', 'polling');
          return (
            <tr key={path}>
              <td>{text.paths[path]}</td>
              <td>{works}</td>
              <td>{fails > 0 ? <strong>{fails}</strong> : 0}</td>
              <td>{all.length - works - fails}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function FirewallRules({ opened }: Pick<Props, 'opened'>) {
  const text = networkCheckText.value.sheet;
  const rules = listRequiredFirewallRules(opened.addresses, opened.iceServers);
  const needed = rules.flatMap(({ purpose }, at) =>
    purpose === 'server' || purpose === 'page' ? at + 1 : [],
  );
  return (
    <>
      <p>
        <strong>{(opened.hasRelay ? text.enough : text.notEnough)(needed.join(' + '))}</strong>
      </p>
      <p>{text.from}</p>
      <table>
        <thead>
          <tr>
            {[text.rule, text.to, text.ports, text.purpose].map((title) => (
              <th key={title}>{title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rules.map(({ purpose, to, ports }, at) => (
            <tr key={`${purpose} ${to}`}>
              <td>{at + 1}</td>
              <td class="fixed">{to ?? text.eachOther}</td>
              <td class="fixed">{ports.join('\n')}</td>
              <td>{text.purposes[purpose]}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
