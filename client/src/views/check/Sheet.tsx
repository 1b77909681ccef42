import { markOf, type Opened, rulesOf, type SoFar, verdictOf } from '../../check/index.js';
import { checkStrings, when } from '../../strings/index.js';

type Props = { readonly opened: Opened; readonly all: readonly SoFar[] };

/**
 * A one-page report for the school's network administrators, visible only in print. It shows counts instead
 * of listing phones, so its length is constant.
 */
export function Sheet({ opened, all }: Props) {
  const text = checkStrings.value.sheet;
  const checked = all.filter((found) => verdictOf(found) !== null);
  return (
    <article class="check-sheet">
      <h1>{text.title}</h1>
      <p>{text.what}</p>
      <h2>
        {text.found} <small>{when(Date.now())}</small>
      </h2>
      <p>
        {checked.length === 0 ? text.nobody : text.checked(checked.length)}{' '}
        {checked.some((found) => markOf('direct', found) === 'failed') && <strong>{text.apart}</strong>}
      </p>
      {checked.length > 0 && <Counts all={checked} />}
      <p>
        {text.unseen} <span class="blank" />
      </p>
      <h2>{text.allow}</h2>
      <Rules opened={opened} />
      {opened.places.isLaptop && <p>{text.ownMachine}</p>}
      <p>{text.again(opened.places.page.href)}</p>
    </article>
  );
}

function Counts({ all }: Pick<Props, 'all'>) {
  const text = checkStrings.value.sheet;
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

function Rules({ opened }: Pick<Props, 'opened'>) {
  const text = checkStrings.value.sheet;
  const rules = rulesOf(opened.places, opened.iceServers);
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
