import { Lock, LockOpen, ShieldAlert } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Journey, JourneyTls } from '../../../../protocol/journey.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { useTypeScale } from '../../../base/kit/typeScale.ts';
import { literals } from '../../../../protocol/markup.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { decide, exceptionOf, lacksTrust, useCertificates } from './certificateStore.ts';
import { visit } from './sending.ts';
import { Facts } from '../../../base/kit/Facts.tsx';
import './security.css';

const DETAILS = 'security-details';
const ICONS = { secure: Lock, plain: LockOpen, unsafe: ShieldAlert };

/** A request of the browser, and the address that repeats it. */
interface Props {
  readonly journey: Journey;
  readonly address: string;
}

/** Returns the state of a connection; undefined when there was none to judge. */
function securityOf({ tls, answer }: Journey): keyof typeof ICONS | undefined {
  if (!tls) return answer && 'plain';
  if (tls.chain.length === 0) return undefined;
  return tls.result === 'trusted' ? 'secure' : 'unsafe';
}

const timeText = (us: number): string =>
  `${new Date(us / 1000).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

const nameText = (name: string): string => name.slice(1).replace(/\/(?=\w+=)/g, ', ');

/** The lock in the address bar. It opens `SecurityDetails`. */
export function SecurityButton({ journey }: Pick<Props, 'journey'>) {
  const { t } = useTranslation('security');
  const state = securityOf(journey);
  if (!state) return null;
  const Icon = ICONS[state];
  return (
    <Button
      look="disc"
      icon={Icon}
      label={t(state)}
      className={`security-button ${state}`}
      data-id="browser/lock"
      popoverTarget={DETAILS}
      onClick={({ currentTarget }) => {
        const { left, bottom } = currentTarget.getBoundingClientRect();
        const zoom = useTypeScale.getState();
        const style = document.getElementById(DETAILS)?.style;
        style?.setProperty('--left', `${left / zoom}px`);
        style?.setProperty('--top', `${bottom / zoom}px`);
      }}
    />
  );
}

function Problems({ tls, host }: { readonly tls: JourneyTls; readonly host: string }) {
  const { t } = useTranslation('security');
  const { from, until, issuer } = tls.chain[0]!;
  const values = { host: host.replace(/:\d+$/, ''), issuer: nameText(issuer) };
  const params = literals({ ...values, from: timeText(from), until: timeText(until) });
  return (
    <ul className="security-problems">
      {tls.problems.map((problem) => (
        <li key={problem}>
          <RichText text={t(`problem.${problem}`, params)} />
        </li>
      ))}
    </ul>
  );
}

function Decisions({ tls, address }: { readonly tls: JourneyTls; readonly address: string }) {
  const { t } = useTranslation('security');
  const isDecided = useCertificates(
    (s) => s.trusted.includes(tls.pem) || s.exceptions.includes(exceptionOf(tls)),
  );
  const offered = [
    lacksTrust(tls) && 'trust',
    tls.result === 'refused' && 'goOn',
    tls.result !== 'refused' && isDecided && 'forget',
  ] as const;
  return (
    <p className="security-decisions flex-wrap">
      {offered.map(
        (decision) =>
          decision && (
            <Button
              key={decision}
              look={decision === 'trust' ? 'outlined' : 'bare'}
              size="small"
              data-id={`certificate/${decision}`}
              onClick={({ currentTarget }) => {
                // The button is about to go.
                currentTarget
                  .closest('.browser-window')
                  ?.querySelector<HTMLElement>('.browser-page')
                  ?.focus();
                decide(tls, decision);
                void visit(address);
              }}
            >
              {t(decision)}
            </Button>
          ),
      )}
    </p>
  );
}

/** The page of a browser that has refused a certificate. */
export function CertificateWarning({ journey: { tls, host }, address }: Props) {
  const { t } = useTranslation('security');
  return (
    <article className="security-warning" data-id="visit/error" role="alert">
      <h3>{t('warning')}</h3>
      <Problems tls={tls!} host={host} />
      <Decisions tls={tls!} address={address} />
    </article>
  );
}

function Certificate({ tls: { chain, secret } }: { readonly tls: JourneyTls }) {
  const { t } = useTranslation('security');
  const { subject, issuer, names, from, until } = chain[0]!;
  const rows = {
    subject: nameText(subject),
    names: names.map((name) => name.replace(/^(?:DNS|IP):/, '')).join('\n') || t('none'),
    issuer: issuer === subject ? t('itself') : nameText(issuer),
    from: timeText(from),
    until: timeText(until),
    secret: secret || t('none'),
  };
  return (
    <Facts
      facts={Object.entries(rows).map(([name, value]) => [
        t(computedKey(`security:fact.${name}`)),
        value,
      ])}
    />
  );
}

/** Why a connection is secure or not, and its certificate. */
export function SecurityDetails({ journey, address }: Props) {
  const { t } = useTranslation('security');
  const state = securityOf(journey);
  if (!state) return null;
  const { tls, host } = journey;
  // A refused connection has its reasons and buttons on the page.
  const isShown = tls && tls.result !== 'refused';
  return (
    <section
      id={DETAILS}
      popover="auto"
      className="security-details surface"
      data-id="browser/certificate"
      aria-label={t('details')}
    >
      <h3 className={state}>{t(state)}</h3>
      {state !== 'unsafe' && (
        <p>
          <RichText text={t(`${state}.why`)} />
        </p>
      )}
      {isShown && <Problems tls={tls} host={host} />}
      {tls && <Certificate tls={tls} />}
      {isShown && <Decisions tls={tls} address={address} />}
    </section>
  );
}
