import { useTranslation } from 'react-i18next';
import type { NameLookup } from '../../../../../protocol/wholeRequest.ts';
import { Box, Line, Note, Text } from '../../../../base/draw/shapes.tsx';
import { PodShape, PodTitle } from '../../../../base/draw/thingShapes.tsx';
import { lineThrough, rectAt } from '../../../../base/kit/geometry.ts';
import { Chevron } from '../../path/draw/marks.tsx';
import { LegFrame } from '../LegFrame.tsx';
import type { LegProps } from '../LegProps.ts';
import { MenuSpot, Stretch, Tip } from '../parts.tsx';
import { Question, Reply } from './exchangeParts.tsx';
import type { NameLayout } from './nameLayout.ts';
import { nameLayout } from './nameLayout.ts';
import type { NameRow } from './nameRows.ts';
import { nameRows } from './nameRows.ts';
import type { NameStep } from './nameSteps.ts';
import { nameSteps } from './nameSteps.ts';

interface Laid {
  readonly lookup: NameLookup;
  readonly layout: NameLayout;
}

const CLIENT_TITLE = rectAt(8, 6, 176, 44);

function ndotsRule({ name, ndots, queries, isParallel }: NameLookup) {
  if (queries.length === 1 || isParallel) return undefined;
  return name.split('.').length > ndots ? 'ndots.typed' : 'ndots.search';
}

function Client({ request: { client }, controls, lookup, layout }: LegProps & Laid) {
  const { t } = useTranslation('legs');
  const { client: rect, typed } = layout;
  const right = typed.x + typed.w;
  const rule = ndotsRule(lookup);

  const order = lookup.queries.length === 1 ? 'search.none' : 'search';
  return (
    <PodShape pod={client} rect={rect} size={20}>
      <PodTitle pod={client} at={[16, 28]} width={144} size={20} />
      {controls?.client && <Chevron at={[170, 29]} />}
      {client.namespace !== '' && (
        <Note at={[right, 28]} align="end" max={right - (controls?.client ? 188 : 164)} size={18}>
          {t('namespace', { name: client.namespace })}
        </Note>
      )}
      <Box rect={typed} round={8} fill="raised" tone="line-3" />
      <Text
        at={[30, 81]}
        size={lookup.name.length > 20 ? 21 : 28}
        font="mono"
        heavy
        tone="data"
        max={typed.w - 48}
      >
        {lookup.name}
      </Text>
      {controls?.address && <Chevron at={[right - 20, 81]} />}
      <Note at={[54, 134]} size={18} font="mono">
        /etc/resolv.conf
      </Note>
      <Text at={[54, 161]} size={20} tone="wait" max={right - 54}>
        {t(lookup.isParallel ? 'search.parallel' : order)}
      </Text>
      {rule && (
        <>
          <Note at={[20, rect.h - 22]} size={18} font="mono" heavy>{`ndots:${lookup.ndots}`}</Note>
          <Note at={[104, rect.h - 22]} size={18} max={right - 100}>
            {t(rule, { ndots: lookup.ndots })}
          </Note>
        </>
      )}
    </PodShape>
  );
}

function Server({ lookup, layout: { server } }: Laid) {
  const { t } = useTranslation('legs');
  const { hasNoEndpoints } = lookup;
  const [x, max] = [server.x + 18, server.w - 30];
  return (
    <>
      <Box
        rect={server}
        fill="panel"
        tone={hasNoEndpoints ? 'fail' : 'ink-3'}
        dashed={hasNoEndpoints}
      />
      <Text at={[x, server.y + 27]} max={max}>
        {lookup.isClusterDns ? 'CoreDNS' : t('nameServer')}
      </Text>
      <Text at={[x, server.y + 56]} size={18} font="mono" tone="ink-2" max={max} whole>
        {lookup.server}
      </Text>
      {hasNoEndpoints && (
        <Text at={[x, server.y + 90]} size={20} tone="fail" max={max}>
          {t('nameServer.noPods')}
        </Text>
      )}
    </>
  );
}

const DOMAIN_LOOKS = {
  waiting: { fill: 'wait-fill 14', tone: 'wait-fill 42', ink: 'ink-2', mark: '' },
  asked: { fill: 'wait-fill 42', tone: 'wait', ink: 'ink-1', mark: '' },
  missed: { fill: 'wait-fill 42', tone: 'wait', ink: 'ink-1', mark: 'm2 -6l12 12m0 -12l-12 12' },
  found: { fill: 'wait', tone: 'wait', ink: 'on-fill', mark: 'l6 6 11 -12' },
};

interface DomainProps extends Pick<Laid, 'layout'> {
  readonly row: NameRow;
  readonly y: number;
  readonly state: keyof typeof DOMAIN_LOOKS;
  readonly hasEnded: boolean;
}

/** One entry of the search list. */
function Domain({ row: { form, query, count }, layout, y, state, hasEnded }: DomainProps) {
  const { t } = useTranslation('legs');
  const { ink, mark, ...paint } = DOMAIN_LOOKS[state];
  const right = layout.typed.x + layout.typed.w;
  const height = form === 'later' ? 34 : 42;
  const isUnasked = hasEnded && query.result === 'unasked';
  const several = t('names.more', { names: count });
  const x = form === 'later' && layout.isUpright ? 66 : 92;
  return (
    <>
      <Box rect={rectAt(54, y - height / 2, right - 54, height)} round={6} {...paint} />
      {mark && <Line path={`M65 ${y}${mark}`} tone={ink} width={3} />}
      <Text
        at={[x, y]}
        size={20}
        font={count === 1 && query.suffix ? 'mono' : 'sans'}
        heavy={state !== 'waiting'}
        tone={ink}
        max={right - x - (isUnasked ? 100 : 8)}
      >
        {count > 1 ? several : query.suffix || t('asTyped')}
      </Text>
      {isUnasked && (
        <Note at={[right - 10, y]} align="end" size={16} max={84}>
          {t('unasked')}
        </Note>
      )}
    </>
  );
}

/** The responses to the folded queries. */
function Folded({ row, layout: { client, server }, y }: Pick<DomainProps, 'row' | 'layout' | 'y'>) {
  const { t } = useTranslation('legs');
  return (
    <>
      <Line path={`M${server.x} ${y}H${client.w + 18}`} tone="fail" width={3} dashed />
      <Tip at={[client.w + 3, y]} turn={180} tone="fail" />
      <Text at={[600, y - 22]} align="middle" size={20} tone="fail">
        {t('names.missed', { names: row.count })}
      </Text>
    </>
  );
}

function SearchList({ lookup, layout, step, moves }: Laid & { step: NameStep; moves: boolean }) {
  const branches = layout.rows.map((y) =>
    lineThrough(
      [
        [32, 112],
        [32, y],
        [54, y],
      ],
      12,
    ),
  );
  const hasEnded = step.beat.result !== undefined;
  const rows = nameRows(lookup)
    .slice(0, layout.rows.length)
    .map((row, i) => {
      const { query, form } = row;
      const isAsked = i <= step.row;
      const isAnswered = isAsked && (i < step.row || step.isResponse) && query.result !== 'pending';
      const isNew = moves && i === step.row;
      const result = query.result === 'found' ? 'found' : 'missed';
      const open = isAsked ? 'asked' : 'waiting';
      const shared = { lookup, query, layout, row, y: layout.rows[i]! };
      return (
        <g key={shared.y}>
          {form === 'exchange' && isAsked && (
            <Question {...shared} isNew={isNew && !step.isResponse} />
          )}
          {form === 'exchange' && isAnswered && <Reply {...shared} isNew={isNew} />}
          {form === 'folded' && isAsked && !layout.isUpright && <Folded {...shared} />}
          <Domain {...shared} state={isAnswered ? result : open} hasEnded={hasEnded} />
        </g>
      );
    });
  return (
    <>
      <Line path={branches.join('')} className="rail" />
      <Stretch path={branches.slice(0, step.row + 1).join('')} />
      {rows}
    </>
  );
}

/** The leg Name: the client tries its search list, and the name server responds. */
export function NamePicture(props: LegProps) {
  const lookup = props.request.lookup!;
  const steps = nameSteps(lookup);
  const beat = Math.min(props.beat ?? Infinity, steps.length - 1);
  const draw = (isUpright: boolean, isLow: boolean) => {
    // A low picture leaves out the names that are never asked.
    const rows = nameRows(lookup).filter((_, i) => !isLow || steps.some(({ row }) => row >= i));
    const layout = nameLayout(rows, isUpright, isLow);
    const laid = { lookup, layout };
    return {
      size: layout.size,
      focusY: layout.rows[steps[beat]!.row]! + (steps[beat]!.isResponse ? 100 : 0),
      layers: [
        <>
          <Client {...props} {...laid} />
          <Server {...laid} />
        </>,
        <SearchList
          key={props.request.id}
          {...laid}
          step={steps[beat]!}
          moves={props.beat !== undefined}
        />,
      ],
      controls: (
        <>
          <MenuSpot {...props} id="client" box={CLIENT_TITLE} within={layout.size} />
          <MenuSpot {...props} id="address" box={layout.typed} within={layout.size} />
        </>
      ),
    };
  };
  return (
    <LegFrame
      leg="name"
      beats={steps.map((step) => step.beat)}
      isOperated={!!props.controls}
      {...{ beat, draw }}
    />
  );
}
