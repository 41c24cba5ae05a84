import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Reply } from '../../../protocol/messages.ts';
import type { PodRow } from '../../../protocol/rows.ts';
import { Select } from '../../base/kit/choices.tsx';
import { Switch } from '../../base/kit/Switch.tsx';
import { Verbatim } from '../../base/kit/Verbatim.tsx';
import { repeatAsking } from '../../base/session/repeatAsking.ts';
import { session } from '../../base/session/session.ts';
import type { Loose } from './looseObject.ts';

const APART_MS = 2000;

/** The sequences that colour a terminal. */
// oxlint-disable-next-line no-control-regex -- they begin with an escape
const COLOURS = /\x1b\[[\d;]*m/g;

function Log({
  path,
  container,
  previous,
}: {
  path: string;
  container: string;
  previous: boolean;
}) {
  const { t } = useTranslation('inspector');
  const [reply, setReply] = useState<Reply>();
  useEffect(() => {
    const query = { container, previous: String(previous) };
    const ask = () => session.call({ method: 'GET', path, query });
    return repeatAsking(ask, setReply, { restMs: APART_MS, followsClock: true }).stop;
  }, [path, container, previous]);
  if (!reply) return <p className="dim">{t('loading')}</p>;
  const text = String(reply.body);
  if (reply.code !== 200) return <p className="mono">{text}</p>;
  if (text === '') return <p className="dim">{t('logs.empty')}</p>;
  return (
    <div className="subject-log">
      <Verbatim className="subject-yaml code-block pre-wrap">{text.replace(COLOURS, '')}</Verbatim>
    </div>
  );
}

/** The newest lines of a container's log, or of its run before the last restart. */
export function LogsTab({ pod, object }: { pod: PodRow; object: Loose | undefined }) {
  const { t } = useTranslation('inspector');
  const { containers = [], initContainers = [] } = object?.spec ?? {};
  const names = [...containers, ...initContainers].map(({ name = '' }) => name);
  const [chosen, choose] = useState<string>();
  const [previous, setPrevious] = useState(false);
  const container = chosen ?? names[0];
  if (container === undefined) return <p className="dim">{t('loading')}</p>;
  if (pod.node === '') return <p className="dim">{t('logs.empty')}</p>;
  const path = `/api/v1/namespaces/${pod.namespace}/pods/${pod.name}/log`;
  return (
    <>
      <p className="flex-row">
        {names.length > 1 && (
          <Select label={t('containers')} values={names} value={container} onChoose={choose} />
        )}
        {pod.restarts > 0 && (
          <Switch isOn={previous} onClick={() => setPrevious(!previous)}>
            {t('logs.previous')}
          </Switch>
        )}
      </p>
      <Log key={`${container} ${previous}`} {...{ path, container, previous }} />
    </>
  );
}
