import { Download, Map as MapIcon } from 'lucide-react';
import { useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { WhyAnswer, WhySubject } from '../../../../protocol/answers.ts';
import type { PodRow } from '../../../../protocol/rows.ts';
import { Segmented } from '../../../base/kit/choices.tsx';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { clockParts } from '../../../base/kit/clock.ts';
import { download } from '../../../base/kit/download.ts';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import {
  chooseWhyPoints,
  chooseWhyTime,
  closeWhy,
  setWhyAnswer,
  showWhyAs,
  showWhyRow,
  useWhy,
} from '../../../base/stores/whyStore.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { whyCsv, whyText } from './exportWhy.ts';
import { NodeList } from './NodeList.tsx';
import { Stacks } from './Stacks.tsx';
import { usePodRow } from './usePodRow.ts';
import './why.css';
import { WalkBar } from './WalkBar.tsx';
import { WhyGrid } from './WhyGrid.tsx';
import type { WhyModel } from './whyModel.ts';
import { whyModel } from './whyModel.ts';
import { WhySide } from './WhySide.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

function Tools({ m, answer }: { m: WhyModel; answer: WhyAnswer }) {
  const { t } = useTranslation('why');
  const { time, points, name } = useWhy();
  const file = `why-${name.replace('/', '-')}`;
  return (
    <div className="why-tools flex-wrap">
      <Button
        icon={MapIcon}
        data-id="button/walk"
        onClick={() => {
          showWhyRow(0);
          showWhyAs('map');
        }}
      >
        {t('walk.map')}
      </Button>
      {answer.decision && (
        <Segmented
          label={t('time')}
          values={['then', 'now']}
          value={time}
          textOf={(value) => t(`choice.${value}`)}
          onChoose={chooseWhyTime}
        />
      )}
      {m.scores.length > 0 && (
        <Segmented
          label={t('pointsShown')}
          values={['weighted', 'raw']}
          value={points}
          textOf={(value) => t(`choice.${value}`)}
          onChoose={chooseWhyPoints}
        />
      )}
      <Button icon={Download} onClick={() => download(`${file}.csv`, whyCsv(m))}>
        CSV
      </Button>
      <Button icon={Download} onClick={() => download(`${file}.txt`, whyText(m))}>
        {t('text')}
      </Button>
    </div>
  );
}

/** Renders the winner and its margin, how a tie was broken, or why no node fits. */
function Outcome({ m }: { m: WhyModel }) {
  const { t } = useTranslation('why');
  const [first, second] = m.columns.filter((c) => c.total !== undefined);
  if (m.best.length > 1) return t('tie', { count: m.best.length, node: first?.nodes[0] });
  if (!first || !second) return t('only');
  const by = (first.total ?? 0) - (second.total ?? 0);
  return t('wins', { node: first.nodes[0], by, other: second.nodes[0] });
}

/** The outcome in a sentence, and what the columns leave out. */
function Verdict({ m }: { m: WhyModel }) {
  const { t } = useTranslation('why');
  if (m.message !== '') return <p className="why-said bad">{m.message}</p>;
  return (
    <p className="why-said">
      <Outcome m={m} />
      {m.notSampled > 0 && ` ${t('notSampled', { count: m.notSampled })}`}
      {m.hidden > 0 && ` ${t('hidden', { count: m.hidden })}`}
    </p>
  );
}

function Title({ answer, pod }: { answer: WhyAnswer | undefined; pod: PodRow | undefined }) {
  const { t } = useTranslation('why');
  const name = useWhy((s) => s.name);
  const d = answer?.decision;
  const short = name.slice(name.indexOf('/') + 1);
  const placed = pod !== undefined && pod.node !== '';
  return (
    <div>
      <h2 className="heading">
        {placed ? t('title', { pod: short, node: pod.node }) : t('titleNone', { pod: short })}
      </h2>
      <p className="dim">
        {d
          ? t('decided', { attempt: d.attempt, at: clockParts(d.at)[0], nodes: d.nodes })
          : t('notDecided')}
      </p>
    </div>
  );
}

function Body({ answer, pod }: { answer: WhyAnswer; pod: PodRow | undefined }) {
  const { t } = useTranslation('why');
  const time = useWhy((s) => s.time);
  const subject = useWhy((s) => s.subject);
  const pinned = useWhy((s) => s.pinned);
  const node = pod?.node ?? '';
  const m = useMemo(() => whyModel(answer, time, node, pinned), [answer, time, node, pinned]);
  if (!m) return <p className="prose">{t('nobody')}</p>;
  return (
    <>
      <Controls>
        <Tools m={m} answer={answer} />
      </Controls>
      <WhyGrid m={m} />
      <Verdict m={m} />
      {m.nodes > 0 && <NodeList answer={answer} />}
      <Stacks m={m} />
      {subject && 'pod' in subject && <WhySide pod={subject.pod} />}
    </>
  );
}

/** The scheduler's table of a Pod, over the picture. */
export function WhyPanel({ subject }: { subject: WhySubject }) {
  const { t } = useTranslation('why');
  const { name, view } = useWhy();
  const pod = usePodRow(name);
  const nodes = useCluster((s) => s.totals?.ready ?? s.nodes);
  const live = view === 'table';
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- what the answer depends on; a walk keeps it
  const version = useMemo(() => ({}), [live && pod, live && nodes]);
  const { value, asking, error } = useAsked({ ask: 'why', of: subject }, version);
  useEscape(closeWhy);
  useEffect(() => {
    setWhyAnswer(value);
  }, [value]);
  const onMap = view === 'map' && value !== undefined;
  return (
    <section
      className={`why-panel subheadings flex-column overlay ${onMap ? 'walking' : ''}`}
      aria-label={t('why')}
      data-id="region/why"
    >
      <header className="flex-spread">
        <Title answer={value} pod={pod} />
        <Controls>
          <CloseButton onClick={closeWhy} />
        </Controls>
      </header>
      {onMap ? (
        <WalkBar answer={value} />
      ) : value ? (
        <Body answer={value} pod={pod} />
      ) : (
        <p className="prose">{asking ? t('asking') : error || t('gone')}</p>
      )}
    </section>
  );
}
