import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Translate } from '../../../base/kit/translate.ts';
import type { InsideContainer, InsideProbe } from '../../../../protocol/podInside.ts';
import { lookOf } from '../../../base/draw/things.ts';
import { podMark } from '../../../base/graph/podMark.ts';
import { wholeSeconds } from '../../../base/kit/clock.ts';
import { formatMemory } from '../../../base/kit/formatUsage.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { Files } from './Files.tsx';
import { logMessage } from './logMessage.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import { type ContainerProps, PodControls } from './PodControls.ts';

/** A log message of up to so many letters fits any box in large type. */
const SHORT_MESSAGE = 20;

function ProbeLine({ probe: { type, action, results } }: { probe: InsideProbe }) {
  const { t } = useTranslation('pod');
  const failed = results.filter((passed) => !passed).length;
  const last = t(results.at(-1) ? 'probe.passed' : 'probe.failed');
  const summary = t('probe.results', { n: results.length, failed, last });
  return (
    <li data-id={`probe/${type}`}>
      <b>{type}</b>
      <span className="mono cut" title={action}>
        {action}
      </span>
      {results.length === 0 ? (
        <span className="dim nowrap">{t('probe.none')}</span>
      ) : (
        <span className="inside-beats flex-row" title={summary}>
          <span className="sr">{summary}</span>
          {[...results.entries()].map(([i, passed]) =>
            passed ? <i key={i} /> : <Mark key={i} name="m-lost" size={12} />,
          )}
        </span>
      )}
    </li>
  );
}

function MemoryLine({ container: { memory, wasOomKilled } }: Pick<ContainerProps, 'container'>) {
  const { t } = useTranslation('pod');
  const { bytes, limit } = memory ?? {};
  if (bytes === undefined && !wasOomKilled) return null;
  const usage =
    bytes === undefined
      ? t('memory.limit', { limit })
      : t('memory.used', { used: formatMemory(bytes), limit });
  return (
    <p>
      {wasOomKilled && <b>{t('memory.killed')}</b>}
      {wasOomKilled && memory && ' · '}
      {memory && usage}
    </p>
  );
}

function Contents({ container: c }: Pick<ContainerProps, 'container'>) {
  const { t } = useTranslation('pod');
  const message = logMessage(c.lastLine);
  const ended = c.role === 'init' || (c.class === 'finished' && c.restarts === 0);
  return (
    <>
      <MemoryLine container={c} />
      {c.probes.length > 0 && (
        <ul className="inside-probes" aria-label={t('probes')}>
          {c.probes.map((probe) => (
            <ProbeLine key={probe.type} probe={probe} />
          ))}
        </ul>
      )}
      {c.lastLine !== '' && c.probes.length === 0 && (
        <p className="inside-log" data-short={message.length <= SHORT_MESSAGE || undefined}>
          <span className="dim">{t('lastLine')}</span>
          <span className="mono cut" title={c.lastLine}>
            {message}
          </span>
        </p>
      )}
      {c.lost.count > 0 && (
        <div className="inside-own flex-spread" data-id="files/lost">
          <Files files={c.lost} lost />
          <b>{t(ended ? 'own.ended' : 'own.lost')}</b>
        </div>
      )}
      {c.files.count > 0 && (
        <div className="inside-own flex-spread" data-id="files/own">
          <Files files={c.files} />
          <span className="inside-own-note">{t('own.live')}</span>
        </div>
      )}
      {c.running && c.files.count + c.lost.count === 0 && (
        <p className="dim inside-lacks">{t('own.none')}</p>
      )}
      {c.running && c.probes.length === 0 && c.role !== 'init' && (
        <p className="dim inside-lacks">
          {t(c.sockets.length > 0 || c.anyPort ? 'noProbe' : 'noPortNoProbe')}
        </p>
      )}
    </>
  );
}

function stateDetails(c: InsideContainer, t: Translate<'pod'>): string {
  const seconds = Math.floor(c.ranUs / 1e6);
  const isRunning = c.status === 'Running';
  return [
    isRunning && c.class === 'waiting' && t('notReady'),
    c.exitCode !== undefined && `exit ${c.exitCode}`,
    seconds > 0 && wholeSeconds(seconds < 60 ? seconds : seconds - (seconds % 60)),
    c.restarts === 0 && isRunning && t('noRestart'),
  ]
    .filter(Boolean)
    .map((part) => ` · ${part}`)
    .join('');
}

/** A container: its state, sockets, probes and own files, and the buttons for its log and a shell. */
export function ContainerBox({
  showsCauses,
  ...props
}: ContainerProps & { readonly showsCauses: boolean }) {
  const { t } = useTranslation('pod');
  const controls = use(PodControls);
  const { container: c } = props;
  const restarts = <b className="inside-restarts">{t('restarts', { count: c.restarts })}</b>;
  return (
    <section
      {...lookOf('container', c.class, `inside-container flex-column ${c.class} ${c.role}`)}
      aria-label={t('container', { name: c.name })}
      data-id={`container/${c.name}`}
    >
      <header>
        <div className="grow">
          <p className="inside-title">
            <b translate="no">{c.name}</b>{' '}
            <span className="mono">{controls ? <controls.ImageLink {...props} /> : c.image}</span>
          </p>
          <p className="inside-state">
            <Mark name={podMark(c)} />
            <span>
              {c.status}
              <span className="dim">
                {stateDetails(c, t)}
                {c.restarts > 0 && (
                  <>
                    {' · '}
                    {controls ? (
                      <controls.RestartsLink {...props}>{restarts}</controls.RestartsLink>
                    ) : (
                      restarts
                    )}
                  </>
                )}
              </span>
            </span>
          </p>
        </div>
        {c.sockets.length > 0 && (
          <ul className="inside-sockets" aria-label={t('sockets')}>
            {c.sockets.map(({ port, loopback }) => (
              <li
                key={port}
                className={loopback ? 'inside-socket loopback' : 'inside-socket'}
                title={t(loopback ? 'socket.loopback' : 'socket', { port })}
              >
                {loopback ? `127.0.0.1:${port}` : port}
              </li>
            ))}
          </ul>
        )}
      </header>
      <div className="inside-contents flex-column">{showsCauses && <Contents container={c} />}</div>
      <Controls>{controls && <controls.ContainerButtons {...props} />}</Controls>
    </section>
  );
}
