import { useTranslation } from 'react-i18next';
import type { PathParty } from '../../../../../protocol/requestPath.ts';
import { Box, Text } from '../../../../base/draw/shapes.tsx';
import { NodeShape, NodeTitle, PodShape, PodTitle } from '../../../../base/draw/thingShapes.tsx';
import type { Rect } from '../../../../base/kit/geometry.ts';
import { rectAt } from '../../../../base/kit/geometry.ts';
import { Chevron } from '../../path/draw/marks.tsx';
import type { LegProps } from '../LegProps.ts';
import type { NetworkLayout, NodeFrame } from './networkLayout.ts';
import type { NetworkStep } from './networkSteps.ts';
import { packetAt } from './networkSteps.ts';

/** Where the kernel begins in a wide picture. */
const KERNEL_TOP = 152;

/** A node with its kernel, or the world outside of the cluster. */
export function NodeTank({ frame, isUpright }: { frame: NodeFrame; isUpright: boolean }) {
  const { t } = useTranslation('path');
  const { node, rect, waters, title } = frame;
  // The trail passes the title where it enters the node from above.
  const width = rect.y > 1 ? 126 : 270;
  if (node.name === '') {
    return (
      <>
        <Box rect={rect} round={12} tone="line-3" width={1.5} dashed />
        <Text at={title} size={18} tone="ink-2" max={width} whole>
          {t('outside')}
        </Text>
      </>
    );
  }
  const state = node.ready ? 'ready' : 'notReady';
  const top = isUpright ? rect.y + 34 : KERNEL_TOP;
  const kernel = rectAt(rect.x + 5, top, rect.w - 10, rect.y + rect.h - top - 5);
  return (
    <NodeShape {...{ state, rect }} water={kernel}>
      <Box rect={kernel} round={8} fill="kernel" />
      {waters.map((water) => (
        <Box key={`${water.x} ${water.y}`} rect={water} fill="water" />
      ))}
      <NodeTitle node={{ ...node, state }} at={title} width={width} size={18} />
    </NodeShape>
  );
}

interface CardProps {
  readonly party: PathParty;
  readonly rect: Rect;
  /** The title of a party that is not a Pod. */
  readonly title: string;
  readonly note: readonly [text: string, tone: string] | undefined;
  readonly hasMenu: boolean;
  readonly isLit?: boolean;
}

function PartyCard({ party, rect, title, note, hasMenu, isLit }: CardProps) {
  const [x, y, right] = [rect.x + 12, rect.y + 23, rect.x + rect.w - 12];
  const isPod = party.namespace !== '';
  return (
    <>
      {isPod ? (
        <PodShape pod={party} rect={rect} size={20} />
      ) : (
        <Box rect={rect} round={3} fill="raised" tone="line-3" />
      )}
      {isLit && <Box rect={rect} round={isPod ? 9 : 3} className="lit leg-arrives" />}
      {isPod ? (
        <PodTitle pod={party} at={[x, y]} width={rect.w - 48} size={20} />
      ) : (
        <Text at={[x, y]} size={20}>
          {title}
        </Text>
      )}
      {hasMenu && <Chevron at={[right - 6, y]} />}
      <Text at={[x, y + 29]} size={20} font="mono" heavy tone="data" max={118} whole>
        {party.ip}
      </Text>
      {note && (
        <Text at={[right, y + 29]} align="end" size={18} tone={note[1]} max={rect.w - 148}>
          {note[0]}
        </Text>
      )}
    </>
  );
}

/** The client and the server, with what each has received so far. */
export function Ends({
  request,
  controls,
  layout,
  step,
}: LegProps & { layout: NetworkLayout; step: NetworkStep }) {
  const { t } = useTranslation('legs');
  const { client, answer, outcome, ok } = request;
  const crossing = request.crossing!;
  const { stations, fault, sent, server } = crossing;
  const hasEnded = step.beat.result !== undefined;
  const hasArrived = !fault && step.reach === stations.length - 1;
  const result = [answer || t(`outcome.${outcome}`), ok ? 'ok' : 'fail'] as const;
  const failure =
    fault?.cause === 'closed'
      ? ([t('fault.closed'), 'fail'] as const)
      : ([t('gotNothing'), 'ink-2'] as const);
  const arrival = [`TTL ${packetAt(crossing, step.reach).ttl}`, 'ink-2'] as const;
  const isNobody = fault?.cause === 'noPod' || fault?.cause === 'outside';
  return (
    <>
      <PartyCard
        party={client}
        rect={layout.client}
        title={t(
          client.at === 'outside'
            ? 'path:browser'
            : client.at === 'node'
              ? 'path:process'
              : 'endedPod',
        )}
        note={hasEnded && outcome !== 'pending' ? result : [`TTL ${sent.ttl}`, 'ink-2']}
        hasMenu={controls?.client !== undefined}
      />
      <PartyCard
        party={server}
        rect={layout.server}
        title={t(isNobody || stations.at(-1)?.kind === 'pod' ? 'destination' : 'path:process')}
        note={hasArrived ? arrival : hasEnded ? failure : undefined}
        hasMenu={controls?.address !== undefined}
        isLit={hasArrived}
      />
    </>
  );
}
