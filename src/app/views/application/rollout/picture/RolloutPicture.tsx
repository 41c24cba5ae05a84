import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Rollout } from '../../../../../protocol/rollout.ts';
import { PictureFrame } from '../../../../base/draw/PictureFrame.tsx';
import { PicturePlace } from '../../../../base/draw/Place.ts';
import { fitName } from '../../../../base/draw/fitText.ts';
import { RowTable } from '../../../../base/draw/RowTable.tsx';
import { Line, Note, Text } from '../../../../base/draw/shapes.tsx';
import { ServiceShape } from '../../../../base/draw/thingShapes.tsx';
import { Button } from '../../../../base/kit/Button.tsx';
import { lineThrough, rectStyle } from '../../../../base/kit/geometry.ts';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import { nameInKey, namespaceInKey } from '../../diagram/layout/keys.ts';
import { countsText } from '../counts.ts';
import type { RolloutLayout } from './layout.ts';
import { layOutRollout, MARGIN, rolloutForms, SET_GAP } from './layout.ts';
import { LimitsChart } from './LimitsChart.tsx';
import { SetShape } from './SetShape.tsx';
import { limitTexts, nowTexts, serviceText, setTitle, stateOf, statusText } from './words.ts';
import './picture.css';

interface Props {
  readonly rollout: Rollout;
  readonly stuck: boolean;
}

type PartProps = Props & { readonly layout: RolloutLayout };

const STATE_TONES = { running: 'api', paused: 'wait', stuck: 'fail', done: 'ok' };
/** Screen readers get this many of the last changes. */
const CHANGES_READ = 40;

function Heading({ rollout, stuck, layout }: PartProps) {
  const { t } = useTranslation('rollout');
  const { width, upright, service } = layout;
  const max = (upright || !rollout.service ? width / 2 : service.x) - 10;
  const isAtRest = rollout.from.length === 0;
  const title = t(
    `title.${isAtRest ? 'rest' : rollout.isRollback ? 'rollback' : rollout.strategy}`,
  );
  const state = stateOf(rollout, stuck);
  const [total, note] = nowTexts(rollout, t);
  const kind = `${rollout.key.split('/')[0]} `;
  const size = upright ? 15 : 17;
  const indent = textWidth(title, size) + 7;
  return (
    <>
      <Text at={[MARGIN, 13]} size={size}>
        {title}
      </Text>
      {state !== 'running' && !isAtRest && (
        <Text
          at={[MARGIN + indent, 13]}
          size={size}
          tone={STATE_TONES[state]}
          max={max - indent}
          whole
        >
          {t(`state.${state}`)}
        </Text>
      )}
      {!layout.isLow && (
        <Note at={[MARGIN, 33]} size={14}>
          {kind + fitName(nameInKey(rollout.key), 14, max - textWidth(kind, 14))}
        </Note>
      )}
      <Text at={[width - MARGIN, 13]} align="end" size={size} max={max} whole>
        {total}
      </Text>
      {!layout.isLow && (
        <Note at={[width - MARGIN, 33]} align="end" size={13} max={max}>
          {note}
        </Note>
      )}
    </>
  );
}

function Drawing(props: PartProps) {
  const { t } = useTranslation('rollout');
  const { rollout, layout } = props;
  const { width, height, upright, sets, wires, chart } = layout;
  const { service } = rollout;
  const newest = sets.length > 1 && !upright ? sets.find(({ set }) => set.isNew)?.rect : undefined;
  return (
    <svg width={width} height={height} aria-hidden="true">
      <Heading {...props} />
      {sets.map((placed) => (
        <SetShape key={placed.set.key} {...{ placed, rollout, upright }} />
      ))}
      {newest && (
        <Line
          path={`M${newest.x - SET_GAP / 2 - 3} ${newest.y + newest.h / 2 - 6}l6 6l-6 6`}
          tone="ink-2"
        />
      )}
      {wires.map((points) => (
        <Line
          key={points.join()}
          path={`${lineThrough(points, 8)}m-5 -6l5 6l5 -6`}
          tone="data"
          width={2.5}
        />
      ))}
      {service && (
        <g className={service.endpoints.length > 0 ? undefined : 'rollout-outage'}>
          <ServiceShape
            service={{ name: service.name, detail: serviceText(rollout, t) }}
            rect={layout.service}
            size={15}
          />
        </g>
      )}
      {chart && <LimitsChart {...{ rollout, upright }} rect={chart} />}
    </svg>
  );
}

/** What the drawing shows, for screen readers. */
function Facts({ rollout, stuck, layout }: PartProps) {
  const { t } = useTranslation('rollout');
  const { service, columns } = rollout;
  const summary = [
    `${[...rollout.from, rollout.to].join(' → ')}: ${t(`state.${stateOf(rollout, stuck)}`)}`,
    nowTexts(rollout, t)[0],
    ...(['ceiling', 'floor'] as const).map((of) => limitTexts(rollout, of, t).join(': ')),
    ...(service ? [`Service ${service.name}: ${serviceText(rollout, t)}`] : []),
  ];
  const head = ['Pod', t('facts.version'), t('facts.status'), ...(service ? ['Service'] : [])];
  const rows = layout.sets.flatMap(({ set, cards }) =>
    cards.map(({ pods, isEndpoint }) => [
      pods.length > 1 ? t('pods', { n: pods.length }) : pods[0]!.name,
      `${setTitle(set, rollout, t)}, ${set.version}`,
      statusText(pods[0]!, t),
      ...(service ? [t(isEndpoint ? 'traffic.some' : 'traffic.none')] : []),
    ]),
  );
  return (
    <div className="sr">
      <RowTable data-id="scene/facts" caption={summary.join('; ')} columns={head} rows={rows} />
      <ol aria-label={t('columns')}>
        {columns.slice(-CHANGES_READ).map((column) => (
          <li key={column.change ? column.revision : 'start'}>
            {countsText(column, stuck && column === columns.at(-1), t)}
          </li>
        ))}
      </ol>
    </div>
  );
}

/** A button over each ReplicaSet and each single Pod. */
function Targets({
  rollout,
  layout: { sets },
  onSelect,
}: PartProps & { onSelect: (key: string) => void }) {
  const targets = sets.flatMap(({ set, rect, cards }) => [
    ...(set.key.startsWith('ReplicaSet/') ? [{ key: set.key, rect }] : []),
    ...cards
      .filter(({ pods }) => pods.length === 1)
      .map((card) => ({
        key: `Pod/${namespaceInKey(rollout.key)}/${card.pods[0]!.name}`,
        rect: card.rect,
      })),
  ]);
  return targets.map(({ key, rect }) => (
    <Button
      key={key}
      look="plain"
      className="rollout-target"
      style={rectStyle(rect)}
      label={key.replace(/\/.*\//, ' ')}
      data-id={key}
      onClick={() => onSelect(key)}
    />
  ));
}

/** A rollout, fitted to its positioned parent: the Service, each ReplicaSet with its Pods, and the two limits. */
export function RolloutPicture({
  onSelect,
  ...props
}: Props & { readonly onSelect?: (key: string) => void }) {
  const place = use(PicturePlace);
  return (
    <div className="rollout-picture overlay" data-id="rollout">
      <PictureFrame layouts={(box) => rolloutForms(props.rollout, box, place)}>
        {(fit) => {
          const layout = layOutRollout(props.rollout, fit);
          return (
            <div className="rollout-drawing">
              <Drawing {...props} layout={layout} />
              <Facts {...props} layout={layout} />
              {onSelect && place.hasControls && <Targets {...props} {...{ layout, onSelect }} />}
            </div>
          );
        }}
      </PictureFrame>
    </div>
  );
}
