import { Dialog } from 'radix-ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { duration } from '../../kit/clock.ts';
import type { Followed } from '../../session/followTraffic.ts';
import { followTraffic } from '../../session/followTraffic.ts';
import { session } from '../../session/session.ts';
import { readCluster } from '../../stores/clusterStore.ts';
import type { Exposed, Visitable } from './visitable.ts';
import { visitable } from './visitable.ts';
import '../../kit/dialog.css';
import '../../kit/fields.css';
import './visit.css';
import { Verbatim } from '../../kit/Verbatim.tsx';

/** Request timeout in virtual seconds. */
const PATIENCE = '30';

/** Returns all addresses that are currently exposed outside the cluster. */
async function findAddresses(): Promise<readonly Visitable[]> {
  const { objects, nodes } = readCluster();
  const node = Object.values(nodes).find((n) => !n.controlPlane) ?? Object.values(nodes)[0];
  const open = Object.values(objects).filter((o) => o.kind === 'Service' || o.kind === 'Ingress');
  const all = await Promise.all(
    open.map(async (o) => {
      const key = `${o.kind}/${o.namespace}/${o.name}`;
      const answer = await session.order({ ask: 'object', key });
      return visitable({ ...(answer?.object as Exposed), kind: o.kind }, node?.ip ?? '');
    }),
  );
  return all.flat();
}

/** Renders a page's text content, ignoring its tags. */
function Page({ text }: { text: string }) {
  const [head = '', ...rest] = text.replaceAll('\r', '').split('\n\n');
  const body = rest.join('\n\n');
  const page = /<html/i.test(body) ? new DOMParser().parseFromString(body, 'text/html').body : null;
  const title = page?.querySelector('h1')?.textContent ?? '';
  const words = (page?.textContent ?? body).replace(title, '').trim();
  return (
    <article data-id="visit/page">
      {title !== '' && <h3>{title}</h3>}
      {words !== '' && <Verbatim>{words}</Verbatim>}
      <p className="dim mono">{head.split('\n')[0]}</p>
    </article>
  );
}

function Outcome({ answer }: { answer: Followed['answer'] }) {
  const { t } = useTranslation('canvas');
  const outcome = answer?.outcome ?? 'timeout';
  if (answer && outcome === 'ok') return <Page text={answer.stdout} />;
  return (
    <article data-id="visit/error">
      <h3>{t(`visit.${outcome}`)}</h3>
      {answer && <p className="dim mono">{answer.stderr.trim()}</p>}
    </article>
  );
}

function useVisit() {
  const [followed, show] = useState<Followed>();
  const [loading, load] = useState(false);
  const open = async ({ url, resolve }: Visitable): Promise<void> => {
    load(true);
    const by = resolve === '' ? [] : ['--resolve', resolve];
    const command = ['curl', '-i', '-s', '-S', '-m', PATIENCE, ...by, url];
    show(await followTraffic({ at: 'outside' }, command));
    load(false);
  };
  return { followed, loading, open };
}

/** Renders a browser outside the cluster that opens the exposed addresses. */
export function VisitDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('canvas');
  const [all, setAll] = useState<readonly Visitable[]>();
  const [chosen, choose] = useState(0);
  const { followed, loading, open } = useVisit();
  useEffect(() => void findAddresses().then(setAll), []);
  const address = all?.[chosen];
  const answer = followed?.answer;
  return (
    <Dialog.Root open onOpenChange={(o) => !o && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog-overlay" />
        <Dialog.Content className="dialog visit" aria-describedby={undefined}>
          <Dialog.Title>{t('visit')}</Dialog.Title>
          {all?.length === 0 && <p>{t('visit.nothing')}</p>}
          {address && (
            <form
              className="fields"
              onSubmit={(e) => {
                e.preventDefault();
                void open(address);
              }}
            >
              <select
                aria-label={t('visit.address')}
                value={chosen}
                onChange={(e) => choose(Number(e.currentTarget.value))}
              >
                {all.map((v, i) => (
                  <option key={`${v.by} ${v.url}`} value={i}>
                    {v.url} · {v.by}
                  </option>
                ))}
              </select>
              <button type="submit" className="primary" disabled={loading} data-id="visit/open">
                {t('visit.open')}
              </button>
            </form>
          )}
          <div aria-live="polite" aria-busy={loading}>
            {followed && !loading && <Outcome answer={answer} />}
            {answer && !loading && (
              <p className="dim">{t('visit.took', { time: duration(answer.totalUs) })}</p>
            )}
          </div>
          <Dialog.Close asChild>
            <button type="button">{t('visit.close')}</button>
          </Dialog.Close>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
