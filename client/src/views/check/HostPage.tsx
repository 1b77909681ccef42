import { type HostCheck, isLoopback, type Opened, rulesOf, summaryOf } from '../../check/index.js';
import { checkStrings, strings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';
import { mayWarn, spoken } from '../parts/invite.js';
import { Qr } from '../parts/Qr.js';
import { PhoneTable } from './PhoneTable.js';
import { Answer, WithCode } from './parts.js';
import { Sheet } from './Sheet.js';
import { typed } from './say.js';

/**
 * The teacher's page of the network check: a QR code, every phone's results, and advice. Printing it produces
 * a report for network administrators.
 */
export function HostPage({ check }: { readonly check: HostCheck }) {
  const text = checkStrings.value.host;
  const opened = check.opened.value;
  const phones = check.phones.value;
  const all = phones.map((phone) => phone.found);
  if (opened === null)
    return (
      <main class="check-phone">
        <HostAnswer check={check} />
      </main>
    );
  return (
    <>
      <main class="check-host">
        <Invitation opened={opened} />
        <div class="check-results">
          <HostAnswer check={check} />
          {summaryOf(all)?.needsSecond && <p class="soft">{text.second}</p>}
          <div>
            <Button onClick={() => window.print()}>{text.print}</Button>
          </div>
          {phones.length > 0 && <PhoneTable phones={phones} />}
          <Help opened={opened} />
        </div>
      </main>
      <Sheet opened={opened} all={all} />
    </>
  );
}

function HostAnswer({ check }: { readonly check: HostCheck }) {
  const { host: text, phone, troubles } = checkStrings.value;
  const trouble = check.trouble.value;
  const phones = check.phones.value;
  const summary = summaryOf(phones.map(({ found }) => found));
  if (trouble !== null) return <Answer headline={troubles[trouble][0]} advice={troubles[trouble][1]} isBad />;
  if (summary !== null) {
    const { ready, checked, advice } = summary;
    return (
      <Answer headline={text.ready(ready, checked)} advice={text.advice[advice]} isBad={ready < checked} />
    );
  }
  const headline = phones.some(({ isHere }) => isHere) ? phone.checking : text.waiting;
  return <Answer headline={headline} advice={text.waitingText} isBad={false} />;
}

function Invitation({ opened: { code, places } }: { readonly opened: Opened }) {
  const text = checkStrings.value.host;
  const { orOpen, andType, warns } = strings.value.lobby;
  const link = new URL(`?${new URLSearchParams({ room: code })}`, places.page).href;
  return (
    <section class="check-invite" aria-label={text.scan}>
      <h2>{text.scan}</h2>
      <Qr text={link} label={link} />
      <p class="soft">{orOpen}</p>
      <p class="address">{typed(places.page)}</p>
      <p class="soft">{andType}</p>
      <p class="code">{spoken(code)}</p>
      {mayWarn(places.page) && <p class="soft">{warns}</p>}
      {isLoopback(places.page) && (
        <p class="trouble">
          <WithCode text={text.noLan} />
        </p>
      )}
    </section>
  );
}

function Help({ opened: { places } }: { readonly opened: Opened }) {
  const text = checkStrings.value.host;
  const port = rulesOf(places, [])[0]?.ports.join() ?? '';
  const steps = [
    text.sameWifi,
    ...(places.isLaptop ? [text.firewall(port)] : []),
    ...(places.others.length > 0 ? [text.others(places.others.join(', '))] : []),
    places.isLaptop ? text.isolated : text.blocked,
  ];
  return (
    <div class="check-help">
      <section>
        <h2>{text.noPage}</h2>
        <p>{text.noPageText}</p>
        <ol>
          {steps.map((step) => (
            <li key={step}>
              <WithCode text={step} />
            </li>
          ))}
        </ol>
      </section>
      {places.page.protocol === 'http:' && (
        <section>
          <h2>{text.https}</h2>
          <p>
            <WithCode text={text.httpsText} />
          </p>
        </section>
      )}
    </div>
  );
}
